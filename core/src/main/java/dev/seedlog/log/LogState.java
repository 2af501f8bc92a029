package dev.seedlog.log;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.producer.ProducerReplay;
import dev.seedlog.log.producer.ProducerStates;
import dev.seedlog.log.producer.SnapshotFiles;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one log: its segments, epochs, producers and offsets. {@link PartitionLog} and the classes that recover
 * and compact it work on this state together; no other code uses it.
 */
public final class LogState {

    private static final Logger LOGGER = LoggerFactory.getLogger(LogState.class);

    /** Value of {@link #missingFrom} if the log has all its segments. */
    static final long NOTHING_MISSING = -1;

    public final LogContext context;
    public final TopicPartition partition;
    /** The path of the partition's directory; it changes only when the log replaces another one. */
    public String directory;
    public final SegmentList segments = new SegmentList();
    public LeaderEpochs epochs = new LeaderEpochs();
    public ProducerStates producers = new ProducerStates();
    public final SnapshotFiles snapshots;
    public final DamagedRanges damage;
    /** The base offsets in the manifest of the segments, or in its write that began last. */
    List<Long> listedSegments = List.of();
    /** The topic's id, or {@link Uuid#ZERO} if it is not known. */
    public Uuid topicId = Uuid.ZERO;
    public LogConfig config;
    /** The first offset that may be read. */
    public long logStartOffset;
    /**
     * The log start before the first segments vanished, or {@link #NOTHING_MISSING}. The checkpoint keeps this start
     * until a leader accepts the loss or a follower has fetched the log again. So a crash in between hides nothing.
     */
    public long missingFrom = NOTHING_MISSING;
    /** Whether recovery has found fewer records than the log had, and the controller may not know that yet. */
    public boolean incomplete;
    /** The offset after the last written record. */
    public long logEndOffset;
    /** Records below this offset survive a power cut. */
    public long flushedEndOffset;
    /**
     * Below this offset everything that recovery needs is flushed too, so recovery trusts it. {@link
     * LogOffsets#NOT_KNOWN} from the loss of the checkpoint until the first flush.
     */
    public long recoveryPoint;
    public long highWatermark;
    /**
     * Compaction may have removed records below this offset; 0 if the log was never compacted. A truncation to a
     * smaller offset drops the whole log. The new leader may still have records that compaction removed here because
     * of records that the truncation removes.
     */
    public long compactedBelow;
    /** The number of committed offsets that truncations have set aside since the start. */
    public long setAsideCommittedRecords;
    /** Counts truncations: the result of a flush that began before one is void. */
    long truncations;
    /** The log was truncated, but its files still have the old records after the log's end. */
    boolean truncationDeferred;
    /** The compaction that reads the log's segments now, or null. */
    public OngoingCompaction compaction;
    public boolean closed;

    /** An empty log without a segment. */
    public LogState(LogContext context, TopicPartition partition, String directory, LogConfig config) {
        this.context = context;
        this.partition = partition;
        this.directory = directory;
        this.config = config;
        this.snapshots = new SnapshotFiles(context.disk(), directory);
        this.damage = new DamagedRanges(context, partition, segments, () -> this.directory, () -> logStartOffset,
                () -> closed);
    }

    /** Whether this is a copy for another log directory that has not replaced the log yet. */
    public boolean isCopy() {
        return directory.endsWith(LogFileNames.FUTURE_DIRECTORY);
    }

    /** Renames the partition's directory. Open files stay open. */
    void renameDirectory(String newPath) {
        context.disk().rename(directory, newPath);
        directory = newPath;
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
        compactedBelow = other.compactedBelow;
        highWatermark = other.highWatermark;
        setAsideCommittedRecords = other.setAsideCommittedRecords;
        // The new name of the directory is not durable yet: after a power failure, the former files count.
        flushedEndOffset = Math.min(flushedEndOffset, other.flushedEndOffset);
        recoveryPoint = Math.min(recoveryPoint, other.recoveryPoint);
    }

    /** The log was truncated: abandons a compaction of removed records. */
    void onTruncated() {
        if (logStartOffset == logEndOffset) {
            context.probes().hit("log.restarted");
        }
        compactedBelow = Math.min(compactedBelow, logEndOffset);
        if (compaction != null && (logEndOffset < compaction.endOffset() || logStartOffset == logEndOffset)) {
            compaction.abandon();
        }
    }

    /**
     * Lowers the log's offset in the cleaner checkpoint to {@link #compactedBelow}, if it is higher. The files must be
     * truncated durably: with a lower offset, the next truncation could keep a part of the compacted records. The
     * offset of a copy is that of the original log.
     *
     * @return false if nothing is written; then {@code done} is not called
     */
    public boolean lowerCleanedOffset(DiskDone done) {
        if (isCopy() || context.checkpoints().cleanedUpTo(partition) <= compactedBelow) {
            return false;
        }
        context.checkpoints().cleaned(partition, compactedBelow, done);
        return true;
    }

    /**
     * Whether a truncation to {@code offset} must drop the whole log. It must if it removes all records, or a part of
     * the compacted ones: the rest may lack records whose keys have newer values after {@code offset}.
     */
    boolean mustDropAllToTruncateTo(long offset) {
        if (offset < compactedBelow) {
            context.probes().hit("log.cut.compacted");
        }
        return offset < Math.max(segments.first().baseOffset(), compactedBelow);
    }

    /** The last stable offset: no transaction below it is undecided. */
    public long lastStableOffset() {
        long firstUnstable = Math.min(producers.firstUnstableOffset(), damage.firstUndecidedOffset());
        return Math.min(highWatermark, Math.max(firstUnstable, logStartOffset));
    }

    /** The log start for the directory's checkpoint. */
    public long checkpointedStart() {
        return missingFrom == NOTHING_MISSING ? logStartOffset : missingFrom;
    }

    /**
     * The high watermark for the directory's checkpoint. Where acknowledgements imply a flush, it is at most the
     * flushed end: a replica that catches up has committed records that a power cut may still take.
     */
    public long checkpointedHighWatermark() {
        boolean flushesFirst = config.forcesAcknowledged() || partition.isMetadata();
        return flushesFirst ? Math.min(highWatermark, flushedEndOffset) : highWatermark;
    }

    /** The offsets for the directory's checkpoints. */
    public LogOffsets checkpointedOffsets() {
        return new LogOffsets(recoveryPoint, checkpointedStart(), checkpointedHighWatermark());
    }

    /**
     * Starts to rebuild the producer state, from the newest snapshot before the segments that recovery has checked.
     *
     * @param checked these segments, in order; empty if all were trusted
     */
    public ProducerReplay replayProducers(List<Segment> checked) {
        long snapshotLimit = checked.isEmpty() ? logEndOffset : checked.get(0).baseOffset();
        ProducerReplay replay = new ProducerReplay(context, segments, producers, snapshots, snapshotLimit,
                compactedBelow, logEndOffset);
        if (!checked.isEmpty() && logEndOffset > 0) {
            LOGGER.info("Partition {}: recovered log from {} to {}; checked from offset {} on, replayed producers from"
                    + " offset {} on", partition, logStartOffset, logEndOffset, checked.get(0).baseOffset(),
                    replay.startOffset());
        }
        return replay;
    }
}
