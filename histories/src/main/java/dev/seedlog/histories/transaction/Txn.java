package dev.seedlog.histories.transaction;

import java.util.ArrayList;
import java.util.List;

/** An operation that sends records, with or without a transaction. Times are expressed as history entry indexes. */
final class Txn {

    /** A record of the operation. */
    static final class Sent {
        private final Txn txn;
        private final int key;
        private final long value;
        private long offset = -1;
        private boolean read;

        private Sent(Txn txn, int key, long value) {
            this.txn = txn;
            this.key = key;
            this.value = value;
        }

        Txn txn() {
            return txn;
        }

        int key() {
            return key;
        }

        long value() {
            return value;
        }

        /** The offset in the produce response, or -1. */
        long offset() {
            return offset;
        }

        void offset(long newOffset) {
            offset = newOffset;
        }

        /** Whether a consumer has read it. */
        boolean isRead() {
            return read;
        }

        void read() {
            read = true;
        }
    }

    private static final long NEVER = Long.MAX_VALUE;

    private final long invokedAt;
    private final boolean atomic;
    private final List<Sent> sent = new ArrayList<>();
    private List<Txn> readFrom = List.of();
    private long commitFrom;
    private long committedBy = NEVER;

    /**
     * Starts an operation.
     *
     * @param atomic whether its records become visible together
     */
    Txn(long invokedAt, boolean atomic) {
        this.invokedAt = invokedAt;
        this.atomic = atomic;
        this.commitFrom = invokedAt;
    }

    long invokedAt() {
        return invokedAt;
    }

    boolean isAtomic() {
        return atomic;
    }

    Sent send(int key, long value) {
        Sent record = new Sent(this, key, value);
        sent.add(record);
        return record;
    }

    List<Sent> sent() {
        return sent;
    }

    /** The transaction polled a record of another one. */
    void readFrom(Txn writer) {
        if (readFrom.isEmpty()) {
            readFrom = new ArrayList<>(List.of(writer));
        } else if (readFrom.getLast() != writer) {
            readFrom.add(writer);
        }
    }

    /** The transactions whose records it polled. */
    List<Txn> readFrom() {
        return readFrom;
    }

    /** The commit was requested after this entry. */
    void commitFrom(long index) {
        commitFrom = index;
    }

    /** The transaction has committed before this entry. */
    void committed(long index) {
        committedBy = Math.min(committedBy, index);
    }

    /** The earliest possible time of the commit. */
    long commitFrom() {
        return commitFrom;
    }

    /** The first entry that shows the commit, or the largest number. */
    long committedBy() {
        return committedBy;
    }

    boolean isCommitted() {
        return committedBy != NEVER;
    }
}
