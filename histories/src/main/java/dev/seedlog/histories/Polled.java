package dev.seedlog.histories;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The records that a poll returned from a partition. The arrays are not copied and must not change.
 *
 * @param key the partition
 * @param offsets the offsets in the order of the response; -1 if an offset is unknown
 * @param values the values of the same records
 */
public record Polled(int key, long[] offsets, long[] values) {

    /** Requires arrays of the same length. */
    public Polled {
        if (offsets.length != values.length) {
            throw new IllegalArgumentException(offsets.length + " offsets for " + values.length + " values");
        }
    }

    /** The number of records. */
    public int size() {
        return values.length;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Polled that && key == that.key && Arrays.equals(offsets, that.offsets)
                && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * key + Arrays.hashCode(offsets)) + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(key).append(" [");
        for (int i = 0; i < values.length; i++) {
            text.append(i == 0 ? "[" : " [").append(offsets[i]).append(' ').append(values[i]).append(']');
        }
        return text.append(']').toString();
    }
}
