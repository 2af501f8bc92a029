package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.producer.ProducerStates;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.SegmentList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one log: its segments, epochs, producers and offsets. Only the classes of this package see it. Recovery
 * supplies its first values as a {@link RecoveredState}, and compaction changes it through {@link CompactableLog}.
 */
final class LogState implements LogView {

    final LogContext context;
    final TopicPartition partition;
    /** The path of the partition's directory; it changes only when the log replaces another one. */
    String directory;
    /** A copy becomes a replica when it gets that directory. */
    LogKind kind;
    final OrderedOffsets offsets;
    final SegmentList segments;
    LeaderEpochs epochs;
    ProducerStates producers;
    final SnapshotFiles snapshots;
    final DamagedRanges damage;
    /** The inventory in its file, or in its write that began last; null if it is not known. */
    @Nullable Inventory inventory = Inventory.EMPTY;
    /** The checksum of the leader epochs in their file, or in its write that began last. */
    long epochsChecksum = Inventory.NO_CHECKSUM;
    /** The topic's id, or {@link Uuid#ZERO} if it is not known. */
    Uuid topicId;
    LogConfig config;
    /** The number of committed offsets that truncations have set aside since the start. */
    long setAsideCommittedRecords;
    /** Counts truncations: the result of a flush that began before one is void. */
    long truncations;
    /** Counts the changes of {@link #damage} and the ends of truncations. Bytes may have been set aside before each. */
    long repairEvents;
    /** The log was truncated, but its files still have the old records after the log's end. */
    boolean truncationDeferred;
    /** The compaction that reads the log's segments now. */
    @Nullable OngoingCompaction compaction;
    /** The rebuild of a segment's indexes that runs now. */
    @Nullable IndexRebuild indexRebuild;
    /** See {@link PartitionLog#setFullyReplicated}. */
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
        this.damage = contents.damage();
        this.kind = location.kind();
        damage.track(this);
    }

    LogContents contents() {
        return new LogContents(segments, epochs, producers, snapshots, damage);
    }

    /** Runs a search in the files. A disk error takes the directory offline, and corrupt bytes become suspect. */
    <T> T search(Supplier<T> search) {
        context.health().check();
        try {
            return search.get();
        } catch (DiskException e) {
            throw context.health().fail("reading " + directory, e);
        } catch (CorruptFileException e) {
            damage.suspect(e);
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

    /** The epochs may have been rebuilt around damage. During a truncation, the files have batches beyond them. */
    @Override
    public int certainEpochOf(long offset) {
        boolean isUncertain =
                offset < Math.max(offsets.gapsBelow(), offsets.start()) || truncationDeferred || damage.has(offset);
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
     * Takes over the state that only the memory has, from a log with the same records. Epochs and producers are
     * exchanged, because they cannot be rebuilt from the batches alone: an epoch may have no record, and a producer's
     * records may be deleted.
     */
    void continueFrom(LogState other) {
        LeaderEpochs ownEpochs = epochs;
        ProducerStates ownProducers = producers;
        epochs = other.epochs;
        producers = other.producers;
        other.epochs = ownEpochs;
        other.producers = ownProducers;
        config = other.config;
        isFullyReplicated = other.isFullyReplicated;
        setAsideCommittedRecords = other.setAsideCommittedRecords;
        offsets.continueFrom(other.offsets);
    }

    /** The log was truncated: abandons a compaction of removed records. */
    void onTruncated() {
        if (offsets.start() == offsets.end()) {
            context.probes().hit("log.restarted");
        }
        if (compaction != null && (offsets.end() < compaction.endOffset() || offsets.start() == offsets.end())) {
            compaction.abandon();
        }
    }

    /**
     * Lowers the log's offset in the cleaner checkpoint to the compacted end, if it is higher. The files must be
     * truncated durably: with a lower offset, the next truncation could keep a part of the compacted records. The
     * offset of a copy is that of the original log.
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
     * Whether a truncation to {@code offset} must drop the whole log. It must if it removes all records, or a part of
     * the compacted ones: the rest may lack records whose keys have newer values after {@code offset}.
     */
    boolean mustDropAllToTruncateTo(long offset) {
        if (offset < offsets.compactedBelow()) {
            context.probes().hit("log.cut.compacted");
        }
        return offset < Math.max(segments.first().baseOffset(), offsets.compactedBelow());
    }

    /** The last stable offset: no transaction below it is undecided. */
    long lastStableOffset() {
        long firstUnstable = Math.min(producers.firstUnstableOffset(), damage.firstUndecidedOffset());
        return Math.min(offsets.highWatermark(), Math.max(firstUnstable, offsets.start()));
    }

    /** The end of the records that compaction and uploads may treat as final. No truncation can take their markers. */
    long settledOffset() {
        return producers.mayMissUncommittedMarker(offsets.highWatermark()) ? offsets.start() : lastStableOffset();
    }

    /**
     * The high watermark for the directory's checkpoint. Where acknowledgements imply a flush, it is at most the
     * flushed end: a replica that catches up has committed records that a power cut may still take.
     */
    long checkpointedHighWatermark() {
        return kind.flushesBeforeCommit(config) ? Math.min(offsets.highWatermark(), offsets.flushedEnd())
                : offsets.highWatermark();
    }

    /** The offsets for the directory's checkpoints. */
    LogOffsets checkpointedOffsets() {
        return new LogOffsets(offsets.recoveryPoint(), offsets.start(), checkpointedHighWatermark());
    }
}
