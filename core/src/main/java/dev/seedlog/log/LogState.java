package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.io.LogActivity;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.SegmentList;
import java.util.function.Supplier;

/**
 * A log's identity and configuration, and the components that describe its contents. Each component owns its state and
 * checks its own invariants. This class adds the values that depend on several components, such as the last stable
 * offset.
 */
public final class LogState implements LogView {

    public final LogContext context;
    public final TopicPartition partition;
    public final OrderedOffsets offsets;
    public final SegmentList segments;
    public final SnapshotFiles snapshots;
    public final CorruptRanges corruption;
    public final SegmentRewrites rewrites = new SegmentRewrites();

    /** The path of the partition directory. It changes only when a future log replaces the current log. */
    private String directory;
    /** Changes from COPY to REPLICA when a future log replaces the current log. */
    private LogKind kind;
    /** {@link Uuid#ZERO} until the id is known. A known id never changes. */
    private Uuid topicId;
    private LogConfig config;
    /** Replaced only by {@link #continueFrom}. */
    private LeaderEpochCache epochs;
    /** Replaced only by {@link #continueFrom} and {@link #replaceProducers}. */
    private ProducerStateManager producers;
    /** Once set, disk operations that are still in flight must not change the log. */
    private boolean closed;
    /** Whether the log was opened before the time was known, so that its producers count as just active. */
    private boolean areIdleTimesPending;
    /** What this log has last reported to the {@link LogActivity}. */
    private long markedRound = -1;
    private int countedProducers;

    LogState(LogLocation location, Uuid topicId, LogConfig config, LogContents contents,
            RecoveredState.Offsets offsets) {
        this.context = location.context();
        this.partition = location.partition();
        this.directory = location.directory();
        this.topicId = topicId;
        this.config = config;
        this.offsets = new OrderedOffsets(partition, offsets, this::onChanged);
        this.segments = contents.segments();
        this.epochs = contents.epochs();
        this.producers = contents.producers();
        this.snapshots = contents.snapshots();
        this.corruption = contents.corruption();
        this.kind = location.kind();
        corruption.track(this);
        context.activity().addLogs(1);
        onChanged();
    }

    /** Must be called after the checkpointed offsets or the number of producers may have changed. */
    void onChanged() {
        LogActivity activity = context.activity();
        if (markedRound != activity.round()) {
            markedRound = activity.round();
            activity.markChanged(partition);
        }
        int count = closed ? 0 : producers.size();
        activity.addProducers(count - countedProducers);
        countedProducers = count;
    }

    public LogContents contents() {
        return new LogContents(segments, epochs, producers, snapshots, corruption);
    }

    public Uuid topicId() {
        return topicId;
    }

    /** Sets and writes the topic id of a log that was loaded without an id. The file is not flushed. */
    void assignTopicId(Uuid id) {
        Invariant.check(topicId.isZero(), "log-topic-id", partition, "the topic id of a log cannot change");
        topicId = id;
        PartitionMetadata.write(context.disk(), directory, id);
    }

    public LogConfig config() {
        return config;
    }

    void updateConfig(LogConfig newConfig) {
        config = newConfig;
        onChanged();
    }

    public LeaderEpochCache epochs() {
        return epochs;
    }

    public ProducerStateManager producers() {
        return producers;
    }

    /** Switches to a producer state that was rebuilt from the batches up to the log end offset. */
    public void replaceProducers(ProducerStateManager rebuilt) {
        assert rewrites.isRunning(SegmentRewrites.Kind.REPAIR) : "only a repair rebuilds the producer state";
        rebuilt.onHighWatermark(offsets.highWatermark());
        producers = rebuilt;
        onChanged();
    }

    /**
     * Counts each loaded producer as idle since the last write to the segment that has its last batch. The first
     * segment stands in for a deleted segment. A transaction marker may be later, and has the broker's timestamp.
     */
    void restoreProducerIdleTimes() {
        areIdleTimesPending = !context.clock().isExpiryTimeKnown();
        producers.restoreIdleTimes(context.clock().nanoTime(), context.clock().expiryMillis(), entry -> Math.max(
                entry.lastTimestampMs(), segments.get(Math.max(0, segments.floor(entry.lastOffset()))).lastWriteMs()));
    }

    /** Repeats {@link #restoreProducerIdleTimes} if the time was unknown then, and is known now. */
    void restorePendingIdleTimes() {
        if (areIdleTimesPending && context.clock().isExpiryTimeKnown()) {
            restoreProducerIdleTimes();
        }
    }

    void markClosed() {
        context.activity().addLogs(closed ? 0 : -1);
        closed = true;
        onChanged();
    }

    /** Whether the log is open and its log directory is online. */
    public boolean isUsable() {
        return !closed && context.health().isOnline();
    }

    /** Runs a file lookup. An I/O error takes the log directory offline, and corruption is reported to the scrubber. */
    public <T> T search(Supplier<T> search) {
        context.health().check();
        try {
            return search.get();
        } catch (DiskException e) {
            throw context.health().fail("reading " + directory, e);
        } catch (CorruptFileException e) {
            corruption.suspect(e);
            throw e;
        }
    }

    @Override
    public String directory() {
        return directory;
    }

    @Override
    public LogKind kind() {
        return kind;
    }

    @Override
    public long logStartOffset() {
        return offsets.start();
    }

    @Override
    public long logEndOffset() {
        return offsets.end();
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public long gapsBelow() {
        return offsets.gapsBelow();
    }

    /**
     * Returns -1 where the leader epoch cache is unreliable. The cache may have been rebuilt while skipping corrupt
     * batches, and during a truncation the files still contain batches that the cache no longer covers.
     */
    @Override
    public int certainEpochOf(long offset) {
        boolean isUncertain =
                offset < Math.max(offsets.gapsBelow(), offsets.start()) || offsets.isFileTruncationPending()
                        || corruption.has(offset);
        return isUncertain ? -1 : epochs.epochOf(offset);
    }

    /** Renames the partition's directory. Open files stay open. */
    void renameDirectory(String newPath) {
        context.disk().rename(directory, newPath);
        directory = newPath;
        kind = LogKind.of(partition, newPath);
        segments.all().forEach(segment -> segment.directoryRenamed(newPath));
        snapshots.directoryRenamed(newPath);
        onChanged();
    }

    /**
     * Takes over the in-memory state of another log that contains the same records. The leader epoch cache and producer
     * state are swapped, because they cannot be rebuilt from the batches alone: an epoch may have no records, and a
     * producer's records may have been deleted.
     */
    void continueFrom(LogState other) {
        assert partition.equals(other.partition) : "a future log replaces a log of the same partition";
        LeaderEpochCache ownEpochs = epochs;
        ProducerStateManager ownProducers = producers;
        epochs = other.epochs;
        producers = other.producers;
        other.epochs = ownEpochs;
        other.producers = ownProducers;
        config = other.config;
        offsets.continueFrom(other.offsets);
        other.onChanged();
    }

    /**
     * Lowers the log's cleaner checkpoint entry to the end of the compacted range, if the entry is higher. The
     * truncation of the files must already be durable; otherwise the lower entry could let a later truncation keep only
     * part of the compacted records. Does nothing for a future log, which uses the source log's entry.
     *
     * @return false if nothing is written; then {@code done} is not called
     */
    boolean lowerCleanedOffset(DiskDone done) {
        if (kind == LogKind.COPY || context.checkpoints().cleanedUpTo(partition) <= offsets.compactedBelow()) {
            return false;
        }
        context.checkpoints().cleaned(partition, offsets.compactedBelow(), done);
        return true;
    }

    /** The last stable offset: no transaction below it is undecided. */
    long lastStableOffset() {
        long firstUnstable = Math.min(producers.firstUnstableOffset(), corruption.firstUndecidedOffset());
        return Math.min(offsets.highWatermark(), Math.max(firstUnstable, offsets.start()));
    }

    /**
     * The offset below which compaction and tiered storage uploads may treat records as final, because no truncation
     * can remove the corresponding transaction markers.
     */
    public long settledOffset() {
        return producers.mayMissUncommittedMarker(offsets.highWatermark()) ? offsets.start() : lastStableOffset();
    }

    /**
     * The high watermark to write to the checkpoint. If acknowledgements require a flush, the value is capped at the
     * flushed end offset, because a replica that is catching up holds committed records that it could still lose in a
     * power failure.
     */
    long checkpointedHighWatermark() {
        return kind.flushesBeforeCommit(config) ? Math.min(offsets.highWatermark(), offsets.flushedEnd())
                : offsets.highWatermark();
    }

    /** The offsets for the directory's checkpoints. */
    public LogOffsets checkpointedOffsets() {
        return new LogOffsets(offsets.recoveryPoint(), offsets.start(), checkpointedHighWatermark());
    }

    void reportOffsets() {
        context.probes().offsetsChanged(directory, offsets.end(), offsets.highWatermark());
    }
}
