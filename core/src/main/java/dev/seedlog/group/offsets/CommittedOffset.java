package dev.seedlog.group.offsets;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.coordinator.OffsetCommitValue;

/**
 * A group's committed offset for one partition.
 *
 * @param offset the offset of the next record to read
 * @param leaderEpoch the leader epoch of the record before it, or -1
 * @param metadata the client's metadata
 * @param commitTimestampMs the time of the commit
 * @param expireTimestampMs the expiration time set by the client, or -1 to use the broker's offset retention
 * @param topicId the topic id at the time of the commit; zero if unknown
 */
public record CommittedOffset(long offset, int leaderEpoch, String metadata, long commitTimestampMs,
        long expireTimestampMs, Uuid topicId) {

    /** The broker's retention applies. */
    public static final long NO_EXPIRY = -1;

    /** Converts the value of a record. */
    public static CommittedOffset of(OffsetCommitValue value) {
        return new CommittedOffset(value.offset(), value.leaderEpoch(), value.metadata(), value.commitTimestamp(),
                value.expireTimestamp(), value.topicId());
    }

    /** Converts to the value of a record. */
    public OffsetCommitValue toValue() {
        return OffsetCommitValue.builder().offset(offset).leaderEpoch(leaderEpoch).metadata(metadata)
                .commitTimestamp(commitTimestampMs).expireTimestamp(expireTimestampMs).topicId(topicId).build();
    }

    /** Whether it was committed for another topic of the same name. A zero id matches any topic. */
    boolean isOfAnother(Uuid topic) {
        return !topicId.isZero() && !topic.isZero() && !topicId.equals(topic);
    }
}
