package dev.seedlog.log.config;

import java.util.function.Consumer;

/**
 * The topic-level settings that apply to a log, with Kafka's defaults. Instances are immutable; each {@code with}
 * method returns a modified copy.
 */
public final class LogConfig implements Cloneable {

    private static final long DAY_MS = 24 * 60 * 60 * 1_000L;

    /** Kafka's defaults. */
    public static final LogConfig DEFAULT = new LogConfig();

    private int segmentBytes = 1 << 30;
    private long segmentMs = 7 * DAY_MS;
    private long segmentJitterMs;
    private int segmentIndexBytes = 10 << 20;
    private int indexIntervalBytes = 4_096;
    private long retentionMs = 7 * DAY_MS;
    private long retentionBytes = -1;
    private AgeBasis ageBasis = AgeBasis.TIMESTAMP;
    private AgeBasis localAgeBasis = AgeBasis.TIMESTAMP;
    private long fileDeleteDelayMs = 60_000;
    private long flushMessages = Long.MAX_VALUE;
    private long flushMs = Long.MAX_VALUE;
    private boolean deletes = true;
    private boolean compacts;
    private CompactionConfig compaction = CompactionConfig.DEFAULT;
    private TieringConfig tiering = TieringConfig.OFF;
    private boolean flushesAcknowledged;
    private long producerIdExpirationMs = DAY_MS;

    private LogConfig() {
    }

    private LogConfig with(Consumer<LogConfig> change) {
        try {
            LogConfig copy = (LogConfig) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** {@code segment.bytes}: the largest size of a segment. */
    public int segmentBytes() {
        return segmentBytes;
    }

    /** Returns a copy with the given {@link #segmentBytes()}. */
    public LogConfig withSegmentBytes(int bytes) {
        return with(copy -> copy.segmentBytes = bytes);
    }

    /**
     * {@code segment.ms}: the largest time span of the records in a segment. With compaction it is at most {@code
     * max.compaction.lag.ms}, because the active segment is not compacted (KIP-354).
     */
    public long segmentMs() {
        return compacts ? Math.min(segmentMs, compaction.maxLagMs()) : segmentMs;
    }

    /** Returns a copy with the given {@link #segmentMs()}. */
    public LogConfig withSegmentMs(long milliseconds) {
        return with(copy -> copy.segmentMs = milliseconds);
    }

    /** {@code segment.jitter.ms}: the maximum random jitter subtracted from {@link #segmentMs()} for each segment. */
    public long segmentJitterMs() {
        return segmentJitterMs;
    }

    /** Returns a copy with the given {@link #segmentJitterMs()}. */
    public LogConfig withSegmentJitterMs(long milliseconds) {
        return with(copy -> copy.segmentJitterMs = milliseconds);
    }

    /** {@code segment.index.bytes}: the maximum size of an index. A segment rolls when an index is full. */
    public int segmentIndexBytes() {
        return segmentIndexBytes;
    }

    /** Returns a copy with the given {@link #segmentIndexBytes()}. */
    public LogConfig withSegmentIndexBytes(int bytes) {
        return with(copy -> copy.segmentIndexBytes = bytes);
    }

    /** {@code index.interval.bytes}: the number of bytes between two entries of an index. */
    public int indexIntervalBytes() {
        return indexIntervalBytes;
    }

    /** Returns a copy with the given {@link #indexIntervalBytes()}. */
    public LogConfig withIndexIntervalBytes(int bytes) {
        return with(copy -> copy.indexIntervalBytes = bytes);
    }

    /** {@code retention.ms}; negative for no limit. */
    public long retentionMs() {
        return retentionMs;
    }

    /** {@code retention.bytes}; negative for no limit. */
    public long retentionBytes() {
        return retentionBytes;
    }

    /** Returns a copy with the given {@link #retentionMs()} and {@link #retentionBytes()}. */
    public LogConfig withRetention(long milliseconds, long bytes) {
        return with(copy -> {
            copy.retentionMs = milliseconds;
            copy.retentionBytes = bytes;
        });
    }

    /** The time from which {@link #retentionMs()} counts. */
    public AgeBasis ageBasis() {
        return ageBasis;
    }

    /** The time from which {@link TieringConfig#localRetentionMs()} counts. */
    public AgeBasis localAgeBasis() {
        return localAgeBasis;
    }

    /** Returns a copy with the given {@link #ageBasis()} and {@link #localAgeBasis()}. */
    public LogConfig withAgeBasis(AgeBasis total, AgeBasis local) {
        return with(copy -> {
            copy.ageBasis = total;
            copy.localAgeBasis = local;
        });
    }

    /**
     * Whether {@link #segmentMs()} also limits the time span of a segment's writes. If each write postpones a segment's
     * expiration, records whose timestamps do not advance would otherwise keep all earlier records in the segment.
     */
    public boolean rollsByWriteTime() {
        return deletes && ageBasis == AgeBasis.TIMESTAMP_AND_WRITE;
    }

    /** {@code file.delete.delay.ms}: how long the files of a deleted segment are kept. */
    public long fileDeleteDelayMs() {
        return fileDeleteDelayMs;
    }

    /** Returns a copy with the given {@link #fileDeleteDelayMs()}. */
    public LogConfig withFileDeleteDelayMs(long milliseconds) {
        return with(copy -> copy.fileDeleteDelayMs = milliseconds);
    }

    /** {@code flush.messages}: this many unflushed records cause a flush. */
    public long flushMessages() {
        return flushMessages;
    }

    /** {@code flush.ms}: a record that is unflushed for this long causes a flush. */
    public long flushMs() {
        return flushMs;
    }

    /**
     * Returns a copy with the given {@link #flushMessages()} and {@link #flushMs()}. {@link Long#MAX_VALUE} disables a
     * limit.
     */
    public LogConfig withFlush(long messages, long milliseconds) {
        return with(copy -> {
            copy.flushMessages = messages;
            copy.flushMs = milliseconds;
        });
    }

    /** Whether {@code cleanup.policy} includes {@code delete}. */
    public boolean deletes() {
        return deletes;
    }

    /** Whether {@code cleanup.policy} includes {@code compact}, in which case the log may have offset gaps. */
    public boolean compacts() {
        return compacts;
    }

    /** Returns a copy with the given {@code cleanup.policy}. */
    public LogConfig withCleanupPolicy(boolean delete, boolean compact) {
        return with(copy -> {
            copy.deletes = delete;
            copy.compacts = compact;
        });
    }

    /** The compaction settings. */
    public CompactionConfig compaction() {
        return compaction;
    }

    /** Returns a copy with the given {@link #compaction()} settings. */
    public LogConfig withCompaction(CompactionConfig compactionConfig) {
        return with(copy -> copy.compaction = compactionConfig);
    }

    /** The settings for tiered storage. */
    public TieringConfig tiering() {
        return tiering;
    }

    /** Returns a copy with the given {@link #tiering()} settings. */
    public LogConfig withTiering(TieringConfig tieringConfig) {
        return with(copy -> copy.tiering = tieringConfig);
    }

    /**
     * {@code seedlog.fsync.acks}: whether records are flushed before they are acknowledged. Then each write causes a
     * flush.
     */
    public boolean flushesAcknowledged() {
        return flushesAcknowledged;
    }

    /** Returns a copy with the given {@link #flushesAcknowledged()}. */
    public LogConfig withFlushesAcknowledged(boolean flushes) {
        return with(copy -> copy.flushesAcknowledged = flushes);
    }

    /** {@code producer.id.expiration.ms}. */
    public long producerIdExpirationMs() {
        return producerIdExpirationMs;
    }

    /** Returns a copy with the given {@link #producerIdExpirationMs()}. */
    public LogConfig withProducerIdExpirationMs(long milliseconds) {
        return with(copy -> copy.producerIdExpirationMs = milliseconds);
    }
}
