package dev.seedlog.wire;

import dev.seedlog.base.Contract;
import java.util.AbstractList;
import java.util.Collection;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** An immutable list of unboxed ints, such as replica ids and partition numbers. */
public final class IntList extends AbstractList<Integer> implements RandomAccess {

    private static final List<Integer> EMPTY = new IntList(new int[0]);

    private final int[] values;

    private IntList(int[] values) {
        this.values = values;
    }

    public static IntList empty() {
        return (IntList) EMPTY;
    }

    /** A list of a copy of the array. */
    public static IntList of(int... values) {
        return values.length == 0 ? empty() : new IntList(values.clone());
    }

    /** A list backed by the array, which must not be changed afterwards. */
    static IntList owning(int[] values) {
        return values.length == 0 ? empty() : new IntList(values);
    }

    /**
     * A copy of a collection, or null for null.
     *
     * @throws NullPointerException if an element is null
     */
    @Contract("!null -> !null")
    public static @Nullable IntList copyOf(@Nullable Collection<Integer> source) {
        if (source == null || source instanceof IntList) {
            return (IntList) source;
        }
        int[] copy = new int[source.size()];
        int count = 0;
        for (int value : source) {
            copy[count++] = value;
        }
        return owning(copy);
    }

    /** The element at {@code index}, unboxed. */
    public int getInt(int index) {
        return values[index];
    }

    /** Whether the list contains {@code value}. */
    public boolean containsInt(int value) {
        for (int candidate : values) {
            if (candidate == value) {
                return true;
            }
        }
        return false;
    }

    /** A copy as an array. */
    public int[] toIntArray() {
        return values.clone();
    }

    @Override
    public Integer get(int index) {
        return values[index];
    }

    @Override
    public int size() {
        return values.length;
    }
}
