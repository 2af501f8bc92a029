package dev.seedlog.group;

import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * An immutable sorted multiset, which counts the occurrences of each value. Updates take logarithmic time.
 *
 * @param counts the number of occurrences of each value, never zero
 */
public record Multiset<T extends Comparable<T>>(TreePMap<T, Integer> counts) {

    public static <T extends Comparable<T>> Multiset<T> empty() {
        return new Multiset<T>(TreePMap.empty());
    }

    public int count(T value) {
        return counts.getOrDefault(value, 0);
    }

    /** The values that occur at least once. */
    public Set<T> values() {
        return counts.keySet();
    }

    /** These counts with that of one value changed. Null is not counted. */
    public Multiset<T> plus(@Nullable T value, int change) {
        if (value == null) {
            return this;
        }
        int count = count(value) + change;
        return new Multiset<>(count == 0 ? counts.minus(value) : counts.plus(value, count));
    }

    /** These counts with those of several values changed. */
    public Multiset<T> plusAll(Collection<T> values, int change) {
        Multiset<T> sum = this;
        for (T value : values) {
            sum = sum.plus(value, change);
        }
        return sum;
    }
}
