package dev.seedlog.histories.group;

/** A successful or attempted write to a group's committed offset for one partition. */
final class OffsetWrite {

    /** No offset is committed. */
    static final long NOTHING = -1;
    /** A special generation value, meaning that the group is deleted and its generations restart. */
    static final long NEW_LIFE = -2;
    /** The end of a write with an unknown outcome. */
    private static final long OPEN = Long.MAX_VALUE;

    private final long offset;
    private final long generation;
    private final boolean byMember;
    private final long invokedAt;
    private long returnedAt = OPEN;

    /**
     * Starts a write.
     *
     * @param offset the offset, or {@link #NOTHING}
     * @param generation the generation of the member that commits, -1 without a member, or {@link #NEW_LIFE}
     */
    OffsetWrite(long offset, long generation, boolean byMember, long invokedAt) {
        this.offset = offset;
        this.generation = generation;
        this.byMember = byMember;
        this.invokedAt = invokedAt;
    }

    long offset() {
        return offset;
    }

    boolean byMember() {
        return byMember;
    }

    long invokedAt() {
        return invokedAt;
    }

    /** The write took effect, as this entry shows. */
    void done(long index) {
        returnedAt = index;
    }

    boolean isDone() {
        return returnedAt != OPEN;
    }

    long returnedAt() {
        return returnedAt;
    }

    /** Whether this write completed before the other write started. */
    boolean isOverBefore(OffsetWrite other) {
        return returnedAt < other.invokedAt;
    }

    /**
     * Whether both writes are member commits, and this write's generation ended before the other generation started.
     */
    boolean isOfEarlierGeneration(OffsetWrite other) {
        return byMember && other.byMember && generation >= 0 && generation < other.generation;
    }

    /** Whether generations may have restarted with this write, between two other writes. */
    boolean mayPart(OffsetWrite earlier, OffsetWrite later) {
        return generation == NEW_LIFE && returnedAt > earlier.invokedAt && invokedAt < later.returnedAt;
    }
}
