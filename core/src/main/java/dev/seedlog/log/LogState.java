package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.SegmentList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of a log: segments, leader epochs, producer state and offsets. It is shared by the classes in this
 * package and hidden from all others. Recovery supplies the initial values as a {@link RecoveredState}, and compaction
 * modifies the state through {@link CompactableLog}.
 */
final class LogState implements LogView {

    final LogContext context;
    final TopicPartition partition;
    /** The path of the partition directory. It changes only when a future log replaces the current log. */
    String directory;
    /** Changes from COPY to REPLICA when a future log replaces the current log. */
    LogKind kind;
    final OrderedOffsets offsets;
    final SegmentList segments;
    LeaderEpochCache epochs;
    ProducerStateManager producers;
    final SnapshotFiles snapshots;
    final RecentAppends recentAppends = new RecentAppends(this);
    final CorruptRanges corruption;
    /** The inventory on disk, or the inventory being written if a write is in progress; null if unknown. */
    @Nullable Inventory inventory = Inventory.EMPTY;
    /** The checksum of the leader epoch checkpoint on disk, or of the checkpoint being written. */
    long epochsChecksum = Inventory.NO_CHECKSUM;
    /** The topic's id, or {@link Uuid#ZERO} if it is not known. */
    Uuid topicId;
    LogConfig config;
    /** The number of committed offsets that truncations have quarantined since startup. */
    long quarantinedCommittedRecords;
    /** The number of truncations so far. Used to discard the result of a flush that started before a truncation. */
    long truncations;
    /**
     * Counts changes to {@link #corruption} and completed truncations. Either event may leave new quarantined files.
     */
    long repairEvents;
    /** The log was truncated, but its files still have the old records after the log's end. */
    boolean truncationDeferred;
    /** The compaction in progress, or null. */
    @Nullable OngoingCompaction compaction;
    /** The index rebuild in progress, or null. */
    @Nullable IndexRebuild indexRebuild;
    /** The repair in progress, or null. */
    @Nullable RangeRepair repair;
    /** A hole that must be repaired by truncation, because the batches around it could not be replayed; or null. */
    @Nullable CorruptRange unfillableHole;
    /** The number of segments that repairs have inserted. Each insertion changes where the previous segment ends. */
    long insertedSegments;
    /** See {@link LogCleanup#setFullyReplicated}. */
    boolean isFullyReplicated = true;
    boolean closed;

    /** An empty log without a segment. */
    LogState(LogLocation location, Uuid topicId, LogConfig config) {
        this(location, topicId, config, LogContents.empty(location), RecoveredState.Offsets.EMPTY);
    }

    LogState(LogLocation location, RecoveredState recovered, LogConfig config) {
        this(location, recovered.topicId(), config, recovered.contents(), recovered.offsets());
        this.inventory = recovered.inventory();
        this.epochsChecksum = recovered.epochsChecksum();
    }

    private LogState(LogLocation location, Uuid topicId, LogConfig config, LogContents contents,
            RecoveredState.Offsets offsets) {
        this.context = location.context();
        this.partition = location.partition();
        this.directory = location.directory();
        this.topicId = topicId;
        this.config = config;
        this.offsets = new OrderedOffsets(partition, offsets);
        this.segments = contents.segments();
        this.epochs = contents.epochs();
        this.producers = contents.producers();
        this.snapshots = contents.snapshots();
        this.corruption = contents.corruption();
        this.kind = location.kind();
        corruption.track(this);
    }

    LogContents contents() {
        return new LogContents(segments, epochs, producers, snapshots, corruption);
    }

    /** Runs a file lookup. An I/O error takes the log directory offline, and corruption is reported to the scrubber. */
    <T> T search(Supplier<T> search) {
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
                offset < Math.max(offsets.gapsBelow(), offsets.start()) || truncationDeferred || corruption.has(offset);
        return isUncertain ? -1 : epochs.epochOf(offset);
    }

    /** Renames the partition's directory. Open files stay open. */
    void renameDirectory(String newPath) {
        context.disk().rename(directory, newPath);
        directory = newPath;
        kind = LogKind.of(partition, newPath);
        segments.all().forEach(segment -> segment.directoryRenamed(newPath));
        snapshots.directoryRenamed(newPath);
    }

    /**
     * Takes over the in-memory state of another log that contains the same records. The leader epoch cache and producer
     * state are swapped, because they cannot be rebuilt from the batches alone: an epoch may have no records, and a
     * producer's records may have been deleted.
     */
    void continueFrom(LogState other) {
        LeaderEpochCache ownEpochs = epochs;
        ProducerStateManager ownProducers = producers;
        epochs = other.epochs;
        producers = other.producers;
        other.epochs = ownEpochs;
        other.producers = ownProducers;
        config = other.config;
        isFullyReplicated = other.isFullyReplicated;
        quarantinedCommittedRecords = other.quarantinedCommittedRecords;
        offsets.continueFrom(other.offsets);
    }

    /** See {@link RangeRepair#cancelFill}. */
    void cancelFill() {
        if (repair != null) {
            repair.cancelFill();
        }
    }

    /** Called after a truncation. Aborts the running compaction if it covers any of the removed records. */
    void onTruncated() {
        cancelFill();
        if (offsets.start() == offsets.end()) {
            context.probes().hit("log.restarted");
        }
        if (compaction != null && (offsets.end() < compaction.endOffset() || offsets.start() == offsets.end())) {
            compaction.abandon();
        }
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

    /**
     * Whether truncating to {@code offset} requires discarding the entire log. This is the case if the offset precedes
     * the first segment or lies in the compacted range. Compaction may have removed records below the offset because of
     * newer values that the truncation is about to remove.
     */
    boolean mustDropAllToTruncateTo(long offset) {
        if (offset < offsets.compactedBelow()) {
            context.probes().hit("log.cut.compacted");
        }
        return offset < Math.max(segments.first().baseOffset(), offsets.compactedBelow());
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
    long settledOffset() {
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
    LogOffsets checkpointedOffsets() {
        return new LogOffsets(offsets.recoveryPoint(), offsets.start(), checkpointedHighWatermark());
    }

    void reportOffsets() {
        context.probes().offsetsChanged(directory, offsets.end(), offsets.highWatermark());
    }
}
