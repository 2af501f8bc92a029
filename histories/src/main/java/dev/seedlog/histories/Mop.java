package dev.seedlog.histories;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A micro-operation: one step of a client operation in a history, such as a single send within a transaction. */
public sealed interface Mop {

    /**
     * Appends a record to a partition.
     *
     * @param key the partition
     * @param value the value, which is unique in the partition
     * @param offset its offset, {@link #UNKNOWN} or {@link #NO_RESPONSE}
     */
    record Send(int key, long value, long offset) implements Mop {

        /** The record was appended, but the response had no offset: {@code [:send key [nil value]]}. */
        public static final long UNKNOWN = -1;
        /** There was no response: {@code [:send key value]}. */
        public static final long NO_RESPONSE = -2;

        /** A record before it is sent. */
        public Send(int key, long value) {
            this(key, value, NO_RESPONSE);
        }
    }

    /**
     * Polls records. As with Kafka's consumer, the result omits partitions that returned no records. Jepsen's Kafka
     * workload fails if a poll lists a partition that has no record anywhere in the history.
     *
     * @param response the records by partition, or null without a response
     */
    record Poll(@Nullable List<Polled> response) implements Mop {

        /** A poll before its response. */
        public static final Poll NO_RESPONSE = new Poll(null);

        /** Removes partitions without records. */
        public Poll {
            response = response == null ? null : response.stream().filter(polled -> polled.size() > 0).toList();
        }
    }

    /**
     * Appends a value to a list, as in Elle.
     *
     * @param key a {@link Long}, {@link Keyword} or {@link String}
     * @param value the value, which is unique in the list
     */
    record Append(Object key, long value) implements Mop {

        /** Converts the key to its one form. */
        public Append {
            key = Data.plain(key);
        }
    }

    /**
     * Reads a list, as in Elle.
     *
     * @param key a {@link Long}, {@link Keyword} or {@link String}
     * @param values the values, or null if they are unknown
     */
    record ReadList(Object key, @Nullable List<Long> values) implements Mop {

        /** Copies the list. */
        public ReadList {
            key = Data.plain(key);
            values = values == null ? null : List.copyOf(values);
        }
    }
}
