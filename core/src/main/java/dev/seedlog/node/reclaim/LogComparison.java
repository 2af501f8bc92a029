package dev.seedlog.node.reclaim;

import dev.seedlog.log.compaction.MissingKeys;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.record.RecordBatch;
import org.agrona.collections.LongHashSet;

/**
 * Decides whether the leader's log makes a quarantined log redundant. The caller merges the two logs by offset, and
 * this class throws {@link UnverifiedLogException} unless each local batch is in one of these groups:
 *
 * <ul>
 *   <li><b>Present.</b> The leader has a batch with the same offsets, leader epoch and checksum.
 *   <li><b>Deleted.</b> The batch is below the leader's log start offset, and retention allows its deletion: the batch
 *       is older than {@code retention.ms} by the log's {@link LogConfig#ageBasis}, or the leader has
 *       {@code retention.bytes} of later batches. The log start offset alone proves nothing, because it also advances
 *       when a leader loses its first segments.
 *   <li><b>Compacted.</b> The leader has a later committed record for each missing key. A gap alone proves nothing,
 *       because discarding corrupt records also leaves a gap. A transaction marker may be missing once the leader has
 *       no records of that transaction. The missing record and the later record must both be older than
 *       {@code min.compaction.lag.ms}.
 * </ul>
 */
final class LogComparison {
    private static final long NONE = -1;

    private final CleanupSettings settings;
    private final long maxCompactedTimestampMs;
    private final long expiredBeforeMs;
    /** Negative if the size of the log is unlimited. */
    private final long retentionBytes;
    private final MissingKeys keys;
    /** The producers that have records in the leader's log since their last transaction marker. */
    private final LongHashSet openTransactions = new LongHashSet();
    /** The first deleted offset that retention does not explain yet. */
    private long unconfirmedOffset = NONE;
    /** The size of the leader's batches since the last deleted local batch. */
    private long laterBytes;
    private boolean reliesOnCleanup;

    LogComparison(LogConfig config, long nowMs, MissingKeys keys) {
        this.settings = CleanupSettings.of(config);
        this.maxCompactedTimestampMs = settings.minLagMs() > 0 ? nowMs - settings.minLagMs() : Long.MAX_VALUE;
        this.expiredBeforeMs = config.deletes() && config.retentionMs() >= 0 ? nowMs - config.retentionMs() : 0;
        this.retentionBytes = config.deletes() ? config.retentionBytes() : NONE;
        this.keys = keys;
    }

    CleanupSettings settings() {
        return settings;
    }

    /** Whether retention or compaction had to explain a difference between the logs. */
    boolean reliesOnCleanup() {
        return reliesOnCleanup;
    }

    /** {@code writeMs} is the time of the last write to the batch's segment in the quarantined log. */
    void onBelowLogStart(RecordBatch local, long writeMs) {
        reliesOnCleanup = true;
        laterBytes = 0;
        long ageStartMs = settings.ageBasis().startMs(local.maxTimestamp(), writeMs);
        boolean isExpired = ageStartMs >= 0 && ageStartMs < expiredBeforeMs;
        if (!isExpired && unconfirmedOffset == NONE) {
            unconfirmedOffset = local.baseOffset();
            if (retentionBytes < 0) {
                throw unexpired();
            }
        }
    }

    void onOnlyLocal(RecordBatch local) {
        if (local.recordCount() == 0) {
            return;
        }
        reliesOnCleanup = true;
        if (!isCompactable(local) || (local.isControl() && openTransactions.contains(local.producerId()))) {
            throw missing(local);
        }
        if (!local.isControl() && !keys.add(local)) {
            throw new UnverifiedLogException("compaction cannot be verified at offset " + local.baseOffset()
                    + ", because a record has no key or too many keys differ");
        }
    }

    void onOnlyLeader(RecordBatch leader, boolean mayBeAborted) {
        laterBytes += leader.sizeBytes();
        if (retentionBytes >= 0 && laterBytes >= retentionBytes) {
            unconfirmedOffset = NONE;
        }
        if (leader.isControl()) {
            openTransactions.remove(leader.producerId());
            return;
        }
        if (leader.isTransactional() && leader.recordCount() > 0) {
            openTransactions.add(leader.producerId());
        }
        if (hasMissingKeys() && !mayBeAborted && isCompactable(leader)) {
            keys.resolve(leader);
        }
    }

    /** Compares batches whose offsets overlap. Compaction keeps a batch's offset range, epoch and producer. */
    void onBoth(RecordBatch local, RecordBatch leader, boolean mayBeAborted) {
        boolean isIdentical = local.crc() == leader.crc() && local.sizeBytes() == leader.sizeBytes();
        if (local.baseOffset() != leader.baseOffset() || local.nextOffset() != leader.nextOffset()
                || local.partitionLeaderEpoch() != leader.partitionLeaderEpoch()
                || local.producerId() != leader.producerId() || (!isIdentical && !isRewritten(local, leader))) {
            throw missing(local);
        }
        boolean isSameMarker = local.isControl() && leader.isControl() && leader.recordCount() > 0;
        if (!isIdentical && !isSameMarker) {
            onOnlyLocal(local);
        }
        onOnlyLeader(leader, mayBeAborted);
    }

    private boolean isRewritten(RecordBatch local, RecordBatch leader) {
        return (local.recordCount() != leader.recordCount() || local.hasDeleteHorizon() || leader.hasDeleteHorizon())
                && local.isControl() == leader.isControl() && local.isTransactional() == leader.isTransactional()
                && local.producerEpoch() == leader.producerEpoch()
                && (local.recordCount() < leader.recordCount() ? keys.isSubset(local, leader)
                        : keys.isSubset(leader, local));
    }

    /** The cleaner neither removes a young record, nor uses a young record to remove earlier records. */
    private boolean isCompactable(RecordBatch batch) {
        return settings.compacts() && batch.maxTimestamp() <= maxCompactedTimestampMs;
    }

    /** Whether the leader's log must be read beyond the end of the local log. */
    boolean needsLaterBatches() {
        return hasMissingKeys() || unconfirmedOffset != NONE;
    }

    boolean hasMissingKeys() {
        return keys.count() > 0;
    }

    long work() {
        return keys.work();
    }

    /** Checks that no evidence is outstanding after the last batch. */
    void finish() {
        if (unconfirmedOffset != NONE) {
            throw unexpired();
        }
        if (hasMissingKeys()) {
            throw new UnverifiedLogException("the leader is missing the latest record of " + keys.count() + " key(s)");
        }
    }

    private static UnverifiedLogException missing(RecordBatch local) {
        return new UnverifiedLogException("the leader is missing the batch at offset " + local.baseOffset()
                + " of leader epoch " + local.partitionLeaderEpoch());
    }

    private UnverifiedLogException unexpired() {
        return new UnverifiedLogException("the leader's log starts after offset " + unconfirmedOffset
                + ", which retention does not explain");
    }
}
