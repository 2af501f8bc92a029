package dev.seedlog.wire;

import dev.seedlog.base.Contract;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list without null elements, backed by an array that is not shared. Avoids the array copy that
 * {@link List#copyOf} would make for every deserialized list.
 */
public final class FixedList<T> extends AbstractList<T> implements RandomAccess {

    private static final List<?> EMPTY = new FixedList<>(new Object[0]);

    private final Object[] elements;

    private FixedList(Object[] elements) {
        this.elements = elements;
    }

    /** An empty list. */
    @SuppressWarnings("unchecked")
    public static <T> FixedList<T> empty() {
        return (FixedList<T>) EMPTY;
    }

    /**
     * A copy of a collection, or null for null.
     *
     * @throws NullPointerException if an element is null
     */
    @SuppressWarnings("unchecked")
    @Contract("!null -> !null")
    public static <T> @Nullable FixedList<T> copyOf(@Nullable Collection<? extends T> source) {
        if (source == null || source instanceof FixedList) {
            return (FixedList<T>) source;
        }
        Object[] copy = source.toArray();
        for (int i = 0; i < copy.length; i++) {
            if (copy[i] == null) {
                throw new NullPointerException("element " + i + " of " + copy.length + " is null");
            }
        }
        return copy.length == 0 ? empty() : new FixedList<>(copy);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T get(int index) {
        return (T) elements[index];
    }

    @Override
    public int size() {
        return elements.length;
    }

    /** Builds a list of known size without additional allocations. */
    public static final class Filler<T> {

        private final Object[] elements;
        private int count;

        /** Starts a list of exactly {@code size} elements. */
        public Filler(int size) {
            elements = new Object[size];
        }

        /** Adds the next element. */
        public void add(T element) {
            elements[count++] = element;
        }

        /** Returns the list after {@code size} elements were added. */
        public FixedList<T> finish() {
            return new FixedList<>(elements);
        }
    }

    /** Builds a list whose size is not known in advance. A null builder represents an empty list. */
    public static final class Growing<T> {

        private static final int INITIAL_ELEMENTS = 4;

        private Object[] elements = new Object[INITIAL_ELEMENTS];
        private int count;

        private Growing() {
        }

        /** Adds an element to {@code list}, or to a new one if it is null. */
        public static <T> Growing<T> add(@Nullable Growing<T> list, T element) {
            Growing<T> grown = list == null ? new Growing<>() : list;
            if (grown.count == grown.elements.length) {
                grown.elements = Arrays.copyOf(grown.elements, 2 * grown.count);
            }
            grown.elements[grown.count++] = element;
            return grown;
        }

        /** Returns the list. */
        public static <T> FixedList<T> finish(@Nullable Growing<T> list) {
            return list == null ? empty() : new FixedList<>(Arrays.copyOf(list.elements, list.count));
        }
    }
}
