package dev.seedlog.histories;

import java.util.List;

/** The argument or result of a share group operation (KIP-932). */
public sealed interface ShareValue extends OpValue {

    /** The group id. */
    String group();

    /** The partitions that the value names. */
    List<Long> keys();

    /**
     * A record that a member has acquired.
     *
     * @param count its delivery count, from 1
     */
    record Delivery(int key, long offset, long value, int count) {
    }

    /** The result of a share fetch. Includes only the acquired offsets that contain a record. */
    record Deliveries(String group, String member, List<Delivery> records) implements ShareValue {

        /** Sorts the records by partition, as a file has them. */
        public Deliveries {
            records = records.stream().sorted((one, other) -> Integer.compare(one.key, other.key)).toList();
        }

        @Override
        public List<Long> keys() {
            return records.stream().map(record -> (long) record.key).distinct().toList();
        }
    }

    /** How a member acknowledges a record. */
    enum AckType {
        ACCEPT, RELEASE, REJECT, RENEW;

        /** Whether the record is never delivered again. */
        public boolean finishes() {
            return this == ACCEPT || this == REJECT;
        }
    }

    /** The acknowledgement of one record. */
    record Ack(long offset, AckType type) {
    }

    /** The acknowledgements of one partition in a request, which succeed or fail together. */
    record Acks(String group, String member, int key, List<Ack> acks) implements ShareValue {

        /** Copies the list. */
        public Acks {
            acks = List.copyOf(acks);
        }

        @Override
        public List<Long> keys() {
            return List.of((long) key);
        }
    }

    /**
     * The progress of a group in a partition, as DescribeShareGroupOffsets returns it.
     *
     * @param start the start offset, or -1 if it is unknown
     * @param lag the number of offsets that are not finished, or -1 if it is unknown
     */
    record Progress(String group, int key, long start, long lag) implements ShareValue {

        @Override
        public List<Long> keys() {
            return List.of((long) key);
        }
    }

    /**
     * A share group's settings for a partition. Recorded once, as a nemesis entry, before the group uses the partition.
     *
     * @param start the first start offset, or -1 if it is unknown, as with {@code share.auto.offset.reset=latest}
     * @param lockMs {@code share.record.lock.duration.ms}
     * @param deliveryLimit {@code share.delivery.count.limit}
     * @param reloadsRecorded whether each reload is a {@link F#SHARE_RELOAD}; otherwise any fault may cause reloads
     */
    record Profile(String group, int key, long start, int lockMs, int deliveryLimit, boolean readCommitted,
            boolean reloadsRecorded) implements ShareValue {

        /** The default settings of a broker. */
        public static Profile defaults(String group, int key) {
            return new Profile(group, key, -1, 30_000, 5, false, false);
        }

        @Override
        public List<Long> keys() {
            return List.of((long) key);
        }
    }
}
