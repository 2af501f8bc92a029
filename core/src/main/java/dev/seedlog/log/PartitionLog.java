package dev.seedlog.log;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.LogEvent.DeletionCause;
import dev.seedlog.env.event.LogExtent;
import dev.seedlog.log.LogReader.Purpose;
import dev.seedlog.log.SegmentRewrites.Kind;
import dev.seedlog.log.append.AppendOrigin;
import dev.seedlog.log.append.AppendResult;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.LogOffsets;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.integrity.CorruptRanges;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.log.integrity.LogView;
import dev.seedlog.log.io.DirectorySpace;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.producer.ProducerStateManager;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The log of one partition: record batches in offset order, stored in a sequence of segment files. A log is confined to
 * one shard (a single-threaded event loop). It is unaware of replication; the leader or follower code sets the high
 * watermark. The diagram shows what each kind of reader can see. A "turn" is one event loop iteration.
 *
 * <pre>
 * start           last stable offset   high watermark      end          queued end
 *   |-- read_committed --|                    |             |               |
 *   |-- other consumers ----------------------|             |               |
 *   |-- followers ------------------------------------------|-- this turn --|
 * </pre>
 *
 * <p>Appends are queued, and {@link #write()} writes the queue at the end of the iteration, so batches from many
 * producers cost a single system call. The log end offset, producer state and indexes are updated only if that write
 * succeeds. A written batch survives a process crash, but must be flushed ({@link FlushTracker}) to survive a power
 * failure.
 *
 * <p>After a truncation, callers must wait for {@link Listener#onAppendable} before appending. Otherwise, a power
 * failure could undo the truncation and mix old records with new records. See {@link OrderedOffsets} for the offset
 * invariants.
 *
 * <p>All methods that access the disk throw {@link LogDirectoryOffline} if the log directory is offline or fails.
 */
public final class PartitionLog {

    private final Listener listener;
    /** Replaced when the log moves to another log directory. */
    private LogStorage storage;
    /** The state of {@link #storage}. */
    private LogState log;
    private LogLookup lookup;
    private @Nullable RemoteLog remote;

    /** Receives a log's events, always on the log's shard. */
    public interface Listener {

        /** The log end has advanced. Called within {@link PartitionLog#write()}. */
        default void onWritten(PartitionLog log) {
        }

        /** {@link PartitionLog#flushedEndOffset()} has advanced. Called in the event loop's disk phase. */
        default void onFlushed(PartitionLog log) {
        }

        /** Prefetched data is ready to be read. Called in the event loop's disk phase. */
        default void onPrefetched(PartitionLog log) {
        }

        /** A truncation or the result of {@link #allowGapsBelow} is durable: the log can be appended to. */
        default void onAppendable(PartitionLog log) {
        }

        /** Part of the log is {@linkplain CorruptRanges#suspect suspected} of being corrupt and needs verification. */
        default void onCorruptionSuspected(PartitionLog log) {
        }

        /** The corrupt or missing ranges in {@link #corruption()} have changed. */
        default void onCorruptionChanged(PartitionLog log) {
        }
    }

    /** Creates a log with this state, which has at least one segment. */
    private PartitionLog(LogState state, TurnWrites turnWrites, Listener listener) {
        this.listener = listener;
        use(new LogStorage(state, turnWrites));
        state.producers().onHighWatermark(state.offsets.highWatermark());
    }

    /**
     * Creates an empty log and its directory.
     *
     * @param topicId the topic's id, or {@link Uuid#ZERO} if it has none
     * @throws LogDirectoryOffline if that fails
     */
    public static PartitionLog create(LogLocation location, Uuid topicId, LogConfig config, TurnWrites writes,
            Listener listener) {
        LogContext context = location.context();
        String directory = location.directory();
        context.health().check();
        try {
            boolean isNew = !context.disk().exists(directory);
            context.disk().createDirectories(directory);
            if (!topicId.isZero()) {
                PartitionMetadata.write(context.disk(), directory, topicId);
            }
            LogState state =
                    new LogState(location, topicId, config, LogContents.empty(location), RecoveredState.Offsets.EMPTY);
            state.segments.add(isNew ? Segment.createFirst(context, directory, config)
                    : Segment.create(context, directory, 0, config));
            PartitionLog log = new PartitionLog(state, writes, listener);
            log.flushes().onCreated();
            return log;
        } catch (DiskException e) {
            throw context.health().fail("creating " + directory, e);
        }
    }

    /** Opens a log from a recovery result. The log takes ownership of the contents of {@code recovered}. */
    public static PartitionLog open(LogLocation location, RecoveredState recovered, LogConfig config, TurnWrites writes,
            Listener listener) {
        LogState state = new LogState(location, recovered.topicId(), config, recovered.contents(), recovered.offsets());
        PartitionLog log = new PartitionLog(state, writes, listener);
        log.flushes().onRecovered(recovered);
        state.restoreProducerIdleTimes();
        return log;
    }

    private void use(LogStorage files) {
        storage = files;
        log = files.state;
        lookup = new LogLookup(files);
        files.reportTo(new StorageEvents());
    }

    /**
     * Swaps files with a future log that has fully caught up. Users of this log see no change other than the directory.
     *
     * @param directory the new path of the copy's directory
     * @throws LogDirectoryOffline if renaming it fails; then nothing is exchanged
     */
    public void exchangeFiles(PartitionLog copy, String directory) {
        // The source log is not flushed any further until the copy is flushed to the same offset (KIP-113).
        Invariant.check(
                copy.log.offsets.end() == log.offsets.end() && copy.log.offsets.flushedEnd() >= log.offsets.flushedEnd()
                        && copy.log.offsets.start() == log.offsets.start() && isQuiet() && copy.isQuiet(),
                "log-copy-complete", log.partition,
                "a log that ends at offset %d is replaced by a copy that ends at %d or is not as durable",
                log.offsets.end(), copy.log.offsets.end());
        copy.storage.renameCopy(directory);
        copy.log.continueFrom(log);
        if (log.corruption.lostFrom() >= 0) {
            copy.log.corruption.onBeginningLost(log.corruption.lostFrom(), log.offsets.start());
            copy.storage.flushes.inventory().onChanged();
        }
        copy.expiration().continueFrom(expiration());
        copy.storage.truncated.continueFrom(storage.truncated);
        copy.storage.appender.dropQueued();
        LogStorage former = storage;
        use(copy.storage);
        copy.use(former);
    }

    /** Whether the log is open, with no queued appends and no truncation, compaction or index rebuild in progress. */
    public boolean isQuiet() {
        return storage.appender.isQueueEmpty() && isAppendable() && !log.rewrites.isRunning(Kind.COMPACTION)
                && !log.rewrites.isRunning(Kind.INDEX_REBUILD) && !log.isClosed();
    }

    /**
     * Queues batches as the leader, and assigns their offsets and leader epoch in place. The caller must have checked
     * their sizes, checksums and counts.
     *
     * @param lengthBytes the total size of the complete batches; there must be exactly one batch for
     *     {@link AppendOrigin#CLIENT}
     */
    public AppendResult appendAsLeader(MutableDirectBuffer buffer, int offset, int lengthBytes, int leaderEpoch,
            AppendOrigin origin) {
        checkAppendable();
        return storage.appender.appendAsLeader(buffer, offset, lengthBytes, leaderEpoch, origin);
    }

    /**
     * Queues replicated batches, keeping the offsets that the leader assigned. The caller must have checked their
     * sizes, checksums and counts. They must begin at the log end, and may have gaps only below {@link #gapsBelow}.
     */
    public AppendResult appendAsFollower(DirectBuffer buffer, int offset, int lengthBytes) {
        checkAppendable();
        return storage.appender.appendAsFollower(buffer, offset, lengthBytes);
    }

    /** See {@link LogView#gapsBelow}. */
    public long gapsBelow() {
        return log.offsets.gapsBelow();
    }

    /** Raises {@link #gapsBelow} asynchronously, and calls {@link Listener#onAppendable} once the value is durable. */
    public void allowGapsBelow(long offset) {
        log.context.health().check();
        expiration().onGapsCopied(offset);
        storage.allowGapsBelow(offset);
    }

    private void checkAppendable() {
        log.context.health().check();
        Invariant.check(!log.isClosed(), "log-open", log.partition, "cannot append to a closed log");
        // Otherwise a power failure could bring back old batches in front of the new batches.
        Invariant.check(isAppendable(), "log-truncation-flushed", log.partition,
                "cannot append before a truncation is durable");
    }

    /**
     * Writes all batches queued during this event loop iteration in one operation.
     *
     * @throws LogDirectoryOffline if that fails; the queue is dropped
     */
    public void write() {
        storage.appender.write();
    }

    /**
     * Finds the batches for a fetch.
     *
     * @param offset the first offset; it may be within a batch
     * @param maxBytes the size limit
     * @param minOneBatch whether the first batch is returned even if it exceeds the limit
     * @param upperBound the limit of offsets, exclusive: the high watermark, the last stable offset or the log end
     * @throws CorruptFileException if there is no valid batch at this position
     */
    public LogRead read(long offset, int maxBytes, boolean minOneBatch, long upperBound) {
        return log.search(() -> storage.reader.read(offset, maxBytes, minOneBatch, upperBound));
    }

    /**
     * Like {@link #read}, but avoids blocking on the disk. If the data is not cached, starts a prefetch and returns
     * {@link LogRead#COLD}. The caller can retry after {@link PartitionLog.Listener#onPrefetched}.
     */
    public LogRead readWarm(long offset, int maxBytes, boolean minOneBatch, long upperBound) {
        return log.search(() -> storage.reader.readWarm(offset, maxBytes, minOneBatch, upperBound, Purpose.PLAIN));
    }

    /**
     * Like {@link #readWarm}, but skips leading empty batches: kafkajs does not advance if a response has only empty
     * batches. Batches that were not appended recently count as cold until a prefetch has verified them.
     */
    public LogRead readForConsumer(long offset, int maxBytes, boolean minOneBatch, long upperBound) {
        return log.search(() -> storage.reader.readWarm(offset, maxBytes, minOneBatch, upperBound, Purpose.CONSUMER));
    }

    /** Whether a fetch response may keep a segment file open. If not, the caller must use {@link LogRead#copied}. */
    public boolean canHoldFile() {
        return log.context.canHoldFile();
    }

    /** Like {@link #readWarm} up to the log end, with the checks of {@link Purpose#FOLLOWER}. */
    public LogRead readForFollower(long offset, int maxBytes, boolean minOneBatch) {
        return log.search(
                () -> storage.reader.readWarm(offset, maxBytes, minOneBatch, log.offsets.end(), Purpose.FOLLOWER));
    }

    /**
     * Removes all records at or above {@code offset}, including the entire batch that contains the offset.
     * {@link #logEndOffset} then returns the actual end offset. The append queue must be empty. If anything was
     * removed, appends must wait for {@link PartitionLog.Listener#onAppendable}. Records that may have been committed
     * are {@linkplain TruncatedRecords quarantined} first.
     *
     * @return whether anything was removed
     */
    public boolean truncateTo(long offset) {
        checkWritten();
        return storage.truncation.truncateTo(offset);
    }

    /**
     * Removes all records and restarts the log at {@code offset}. Records below that offset are deleted without being
     * quarantined. In other respects, this behaves like {@link #truncateTo}.
     *
     * @param epochBefore the leader epoch of the record before the offset, or -1 if it is unknown
     */
    public void truncateFullyAndStartAt(long offset, int epochBefore) {
        checkWritten();
        storage.truncation.truncateFullyAndStartAt(offset, epochBefore);
    }

    /** Restarts the log at an offset whose preceding records are unknown. */
    public void truncateFullyAndStartAt(long offset) {
        truncateFullyAndStartAt(offset, -1);
    }

    private void checkWritten() {
        log.context.health().check();
        // Queued batches are written at the end of the event loop iteration that queued them.
        Invariant.check(storage.appender.isQueueEmpty(), "log-truncate-written", log.partition,
                "queued records must be written before a truncation");
    }

    /** Whether no truncation is pending. */
    public boolean isAppendable() {
        return storage.isAppendable();
    }

    /**
     * Advances the log start to {@code offset}, for DeleteRecords or after the leader has done so. The segments below
     * it are deleted.
     *
     * @return false if the offset is above the high watermark (OFFSET_OUT_OF_RANGE)
     */
    public boolean deleteRecordsBefore(long offset, DeletionCause cause) {
        log.context.health().check();
        if (offset > log.offsets.highWatermark()) {
            return false;
        }
        storage.retention.deleteBefore(offset, cause);
        return true;
    }

    /** See {@link FlushTracker#canAcknowledge}. */
    public boolean canAcknowledge(long endOffset) {
        return endOffset <= log.offsets.end() && storage.flushes.canAcknowledge(endOffset);
    }

    /** Whether the last record cannot be acknowledged until the next flush. */
    public boolean isFlushRequired() {
        return storage.flushes.isFlushRequired();
    }

    /** Flushes everything written so far, then notifies the listener. Requests made during a flush are coalesced. */
    public void requestFlush() {
        storage.flushes.request();
    }

    /**
     * Flushes everything for a clean shutdown, then closes the files. Afterwards only the offsets may be used. If the
     * directory goes offline meanwhile, {@code done} is not called.
     */
    public void closeCleanly(Runnable done) {
        storage.closeCleanly(done);
    }

    /**
     * Throws if corruption is blocking a truncation. A log that does not track corrupt ranges cannot skip them.
     *
     * @throws CorruptFileException if the pending truncation has encountered corruption
     */
    public void checkTruncation() {
        storage.truncation.check();
    }

    /** Closes the files without a flush: the partition is deleted or its directory is offline. */
    public void close() {
        storage.close();
    }

    /** Replaces the configuration. */
    public void updateConfig(LogConfig config) {
        LogConfig previous = log.config();
        log.updateConfig(config);
        storage.flushes.onConfigChanged(previous);
    }

    /** Stores the high watermark computed by the replica, for use by checkpointing and retention. */
    public void highWatermark(long offset) {
        log.offsets.setHighWatermark(offset);
        log.reportOffsets();
        log.producers().onHighWatermark(log.offsets.highWatermark());
        log.context.probes().committed(log.topicId(), log.directory(), log.offsets.highWatermark(),
                log.lastStableOffset());
    }

    /** The most recently stored high watermark, initially loaded from the checkpoint. */
    public long highWatermark() {
        return log.offsets.highWatermark();
    }

    /**
     * The last stable offset: no transaction below it is undecided. During a truncation it is the log start offset,
     * because the open transactions are not known until the producer state is rebuilt.
     */
    public long lastStableOffset() {
        return storage.lastStableOffset();
    }

    /** The first offset that may be read from the local segments. */
    public long logStartOffset() {
        return log.offsets.start();
    }

    /** Finds batches by offset or timestamp, and aborted transactions by offset range. */
    public LogLookup lookup() {
        return lookup;
    }

    /** The offsets for the directory's checkpoints. */
    public LogOffsets checkpointedOffsets() {
        return log.checkpointedOffsets();
    }

    /** The high watermark of {@link #checkpointedOffsets}. */
    public long checkpointedHighWatermark() {
        return log.checkpointedHighWatermark();
    }

    /**
     * Lowers the log's offset in the cleaner checkpoint to the end of its compacted part, if the checkpointed offset is
     * higher. Earlier truncations must be durable.
     *
     * @return false if nothing is written; then {@code done} is not called
     */
    public boolean lowerCleanedOffset(DiskDone done) {
        return log.lowerCleanedOffset(done);
    }

    /** Persists the current {@link Inventory}. Calls {@code done} immediately if the file is already up to date. */
    public void updateInventory(DiskDone done) {
        storage.flushes.inventory().update(done);
    }

    /**
     * Rewrites {@code partition.metadata} for a log that lost its topic id, for example in a power failure.
     *
     * @throws LogDirectoryOffline if that fails
     */
    public void rememberTopicId(Uuid id) {
        try {
            log.assignTopicId(id);
            storage.flushes.onCreated();
        } catch (DiskException e) {
            throw log.context.health().fail("writing the topic id of " + log.directory(), e);
        }
    }

    /**
     * Applies retention by time and size. The log start offset advances immediately, and files are deleted later.
     *
     * @return the number of segments that will be deleted
     */
    public int applyRetention() {
        return storage.retention.apply();
    }

    /** Whether {@link #applyRetention} would advance the log start offset. */
    public boolean hasExpiredSegments() {
        return storage.retention.hasExpiredSegments();
    }

    /** The largest timestamp in the local segments that have readable records; negative if there is none. */
    public long maxTimestampMs() {
        return log.segments.all().stream().skip(Math.max(0, log.segments.floor(log.offsets.start())))
                .mapToLong(Segment::maxTimestampMs).max().orElseThrow();
    }

    /** Deletes the segments whose records are all below the log start offset, even the active segment. */
    public void deleteBelowLogStart() {
        storage.retention.deleteBelowStart();
    }

    /** Removes idempotent producers that have been idle for {@code producer.id.expiration.ms}. */
    public void expireProducers() {
        log.restorePendingIdleTimes();
        log.producers().expire(log.context.clock().nanoTime(), Nanos.ofMillis(log.config().producerIdExpirationMs()));
        log.onChanged();
    }

    /** See {@link ProducerStateManager#expireRestored}. */
    public void expireRestoredProducers(int minCount) {
        long expiredBeforeMs = log.context.clock().expiryMillis() - log.config().producerIdExpirationMs();
        if (log.context.clock().isExpiryTimeKnown() && log.producers().expireRestored(expiredBeforeMs, minCount)) {
            log.onChanged();
        }
    }

    /** Decides when tombstones and transaction markers expire. Valid until the log moves to another log directory. */
    public TombstoneExpiration expiration() {
        return flushes().inventory().expiration();
    }

    /** The records in the object store; null without tiered storage. */
    public @Nullable RemoteLog remote() {
        return remote;
    }

    /** Enables tiered storage, or disables it if the argument is null. */
    public void attach(@Nullable RemoteLog newRemote) {
        remote = newRemote;
    }

    /** Whether producer state must still be loaded, because the local log has no records and no producer snapshot. */
    public boolean isMissingProducerState() {
        return remote != null && segmentCount() == 1 && sizeBytes() == 0
                && queuedEndOffset() == logEndOffset() && producers().size() == 0
                && !log.snapshots.contains(logEndOffset());
    }

    /** The corrupt or missing offset ranges in this log. */
    public CorruptRanges corruption() {
        return log.corruption;
    }

    /** The offset after the last written record. */
    public long logEndOffset() {
        return log.offsets.end();
    }

    /** The offset after the last queued record. */
    public long queuedEndOffset() {
        return storage.appender.queuedEndOffset();
    }

    /** Records below this offset survive a power failure. */
    public long flushedEndOffset() {
        return log.offsets.flushedEnd();
    }

    /** The offset where recovery begins after a crash, for the checkpoint. */
    public long recoveryPoint() {
        return log.offsets.recoveryPoint();
    }

    /** The current log start offset, log end offset and high watermark, for event reporting. */
    public LogExtent extent() {
        return new LogExtent(log.offsets.start(), log.offsets.end(), log.offsets.highWatermark());
    }

    /** The free disk space tracker for the log directory. */
    public DirectorySpace space() {
        return log.context.space();
    }

    /** The shard's instrumentation probes. */
    public Probes probes() {
        return log.context.probes();
    }

    /** Starts a leader epoch at the log end, before the leader appends anything. */
    public void beginEpoch(int leaderEpoch) {
        if (log.epochs().assign(leaderEpoch, log.offsets.end())) {
            storage.appender.beginEpoch(leaderEpoch);
        }
        log.context.probes().leads(log.topicId(), log.directory(), leaderEpoch);
    }

    /** The end of a leader epoch in this log. */
    public EpochEnd endOffsetFor(int leaderEpoch) {
        return log.epochs().endOf(leaderEpoch, log.offsets.end());
    }

    /** The leader epochs of the records. Callers must not change them. */
    public LeaderEpochCache leaderEpochs() {
        return log.epochs();
    }

    /** The idempotent producers. Callers must not change them. */
    public ProducerStateManager producers() {
        return log.producers();
    }

    /** The size of all segments. */
    public long sizeBytes() {
        return log.segments.sizeBytes();
    }

    public int segmentCount() {
        return log.segments.size();
    }

    public TopicPartition partition() {
        return log.partition;
    }

    /** The topic's id, or {@link Uuid#ZERO} if the directory does not have it. */
    public Uuid topicId() {
        return log.topicId();
    }

    public String directory() {
        return log.directory();
    }

    public LogConfig config() {
        return log.config();
    }

    public LogKind kind() {
        return log.kind();
    }

    public LogReader reader() {
        return storage.reader;
    }

    public boolean isClosed() {
        return log.isClosed();
    }

    /** Whether the log's directory is online. */
    public boolean isOnline() {
        return log.context.health().isOnline();
    }

    /**
     * Accepts the loss of missing records when the partition has no other replica. Readers then skip the gaps, as in
     * Kafka. If records are missing at the start of the log, the log start offset advances past them.
     *
     * @throws LogDirectoryOffline if the new start cannot be written
     */
    public void acceptHoles() {
        long gapsBelow = log.corruption.all().stream().filter(CorruptRange::isHole).mapToLong(CorruptRange::endOffset)
                .max().orElse(-1);
        if (gapsBelow >= 0) {
            log.offsets.allowGapsBelow(Math.min(gapsBelow, log.offsets.end()));
            // During a truncation, a hole may extend beyond the log end offset.
            long startOffset = Math.min(log.corruption.acceptHoles(), log.offsets.end());
            if (startOffset > log.offsets.start() && config().tiering().isEnabled()) {
                log.corruption.onBeginningLost(log.offsets.start(), startOffset);
            }
            storage.retention.skipTo(startOffset);
            storage.flushes.inventory().update();
        }
    }

    /** The number of committed offsets that truncations have quarantined since startup. */
    public long quarantinedCommittedRecords() {
        return storage.truncated.committedCount();
    }

    public FlushTracker flushes() {
        return storage.flushes;
    }

    /** The log's components, for the subpackages of this package only. */
    public LogStorage storage() {
        return storage;
    }

    public LogState state() {
        return log;
    }

    /** Forwards the storage's events to the listener. */
    private final class StorageEvents implements LogStorage.Owner {

        @Override
        public void onWritten() {
            listener.onWritten(PartitionLog.this);
        }

        @Override
        public void onFlushed() {
            listener.onFlushed(PartitionLog.this);
        }

        @Override
        public void onReadable() {
            listener.onPrefetched(PartitionLog.this);
            if (remote != null) {
                remote.onLocalReadable();
            }
        }

        @Override
        public void onAppendable() {
            listener.onAppendable(PartitionLog.this);
        }

        @Override
        public void onCorruptionSuspected() {
            listener.onCorruptionSuspected(PartitionLog.this);
        }

        @Override
        public void onCorruptionChanged() {
            listener.onCorruptionChanged(PartitionLog.this);
        }

        @Override
        public boolean isMissingProducerState() {
            return PartitionLog.this.isMissingProducerState();
        }
    }
}
