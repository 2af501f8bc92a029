package dev.seedlog.histories;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The argument or result of a client operation in a history. */
public sealed interface OpValue permits OpValue.Nil, OpValue.Num, OpValue.Cas, OpValue.Numbers, OpValue.NumberSet,
        OpValue.Mops, OpValue.Bounds, OpValue.Membership, OpValue.Offsets, OpValue.Free, KeyProfile, ProducerProfile,
        Seen, ShareValue {

    /** No value, or none yet. */
    OpValue NIL = new Nil();

    /** A number. */
    static OpValue num(long value) {
        return new Num(value);
    }

    /** Micro-operations. */
    static OpValue mops(Mop... steps) {
        return new Mops(List.of(steps));
    }

    /** No value, or none yet. Use {@link #NIL}. */
    record Nil() implements OpValue {
    }

    /** A value of a register, a set or a queue. */
    record Num(long value) implements OpValue {
    }

    /** The expected and the new value of a register. */
    record Cas(long expected, long next) implements OpValue {
    }

    /** Partitions, or the values of a drained queue, in their order. */
    record Numbers(List<Long> values) implements OpValue {

        /** Copies the list. */
        public Numbers {
            values = List.copyOf(values);
        }

        /** Creates the value of these partitions. */
        public static Numbers of(int... keys) {
            return new Numbers(Arrays.stream(keys).asLongStream().boxed().toList());
        }
    }

    /** The values of a set, sorted. */
    record NumberSet(List<Long> values) implements OpValue {

        /** Copies and sorts the values. */
        public NumberSet {
            values = values.stream().sorted().toList();
        }
    }

    /** Micro-operations, in their order. */
    record Mops(List<Mop> steps) implements OpValue {

        /** Copies the list. */
        public Mops {
            steps = List.copyOf(steps);
        }
    }

    /**
     * The start and end offset of a partition.
     *
     * @param key the partition
     * @param start the log start offset, or -1 if it was not requested
     * @param end the end offset, or -1 if it was not requested
     */
    record Bounds(int key, long start, long end) implements OpValue {
    }

    /**
     * The partitions of a group member in a generation.
     *
     * @param group the group ID
     * @param member the member ID, or empty
     * @param generation the generation or member epoch, or -1 if it is unknown
     * @param keys the partitions, or null if they are not known yet
     */
    record Membership(String group, String member, long generation, @Nullable List<Long> keys) implements OpValue {

        /** Copies the list. */
        public Membership {
            keys = keys == null ? null : List.copyOf(keys);
        }
    }

    /**
     * Offsets of a group.
     *
     * @param group the group ID
     * @param member the member ID, or empty
     * @param generation the generation of the member, or -1
     * @param keys the partitions
     * @param offsets the next offset of each partition, or -1 for none; null if they are not known yet
     */
    record Offsets(String group, String member, long generation, List<Long> keys, @Nullable List<Long> offsets)
            implements OpValue {

        /** Copies the lists. */
        public Offsets {
            keys = List.copyOf(keys);
            offsets = offsets == null ? null : List.copyOf(offsets);
            if (offsets != null && offsets.size() != keys.size()) {
                throw new IllegalArgumentException(offsets.size() + " offsets for " + keys.size() + " partitions");
            }
        }
    }

    /**
     * Free-form data, such as the description of a fault.
     *
     * @param data see {@link Extras}
     */
    record Free(Object data) implements OpValue {

        /** Converts the data to one form. */
        public Free {
            data = Data.plain(data);
        }
    }
}
