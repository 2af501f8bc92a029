package dev.seedlog.histories.partitionlog;

/**
 * A record value that is known to be at a given offset, because the send was acknowledged or a consumer read the
 * record.
 */
final class Fact {

    final long offset;
    final Sent sent;
    /** The index of the first entry that shows it. */
    final long learntAt;
    /** Whether it was read. */
    boolean polled;
    /** Whether a final read returned it. */
    boolean atLast;
    /** The entry until which compaction must have kept it, or -1 if compaction may remove it at any time. */
    long keptUntil = Long.MAX_VALUE;

    Fact(long offset, Sent sent, long learntAt) {
        this.offset = offset;
        this.sent = sent;
        this.learntAt = learntAt;
    }

    @Override
    public String toString() {
        return "value " + sent.value + " at offset " + offset;
    }
}
