package dev.seedlog.log;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.Timer;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.CheckpointFile;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Flushes a log asynchronously and tracks how much of the log is durable.
 *
 * <p>An fsync is too slow to wait for on the event loop, so appends, rolls and truncations continue while it runs.
 * Flushing the active segment is also not enough: a record survives a power failure only if the earlier segments and
 * their directory entries survive too. Finally, the metadata files that recovery reads must not describe records that
 * could still be lost. Flushing therefore has two phases:
 *
 * <ol>
 *   <li>A <em>flush round</em> remembers the log end offset, then flushes the active segment, the segments and indexes
 *       sealed since the previous round, and the directory if files were added or removed. When all of these operations
 *       complete, {@link OrderedOffsets#flushedEnd} advances to the remembered offset.
 *   <li>The <em>metadata phase</em> writes the producer snapshots, the leader epoch checkpoint and the segment list
 *       ({@link Inventory}) for the flushed records. When these files are durable, {@link OrderedOffsets#recoveryPoint}
 *       advances. This phase can overlap with the next round.
 * </ol>
 *
 * <p>All requests that arrive during a round are served by a single following round (group commit). For example, a
 * round starts at log end offset 100, and two appends then extend the log to 120, each requesting a flush. The first
 * round advances the flushed end offset only to 100. A second round covers both appends, while the metadata phase
 * advances the recovery point to 100.
 *
 * <p>Kafka flushes inside the append that reaches {@code flush.messages}, so a power failure loses fewer than that many
 * acknowledged records. Here the append returns immediately, and the acknowledgement waits instead: see
 * {@link #canAcknowledge}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The recovery point never exceeds the flushed end offset, which never exceeds the log end offset.
 *   <li>While the last record cannot be acknowledged, a round is in progress or is about to start.
 *   <li>At most one round and one metadata phase are in progress at a time.
 *   <li>If the log is truncated during either phase, that phase advances no offset and is repeated, because the
 *       remembered offset may now refer to different records.
 *   <li>A failed flush is never retried. It takes the log directory offline.
 * </ul>
 */
public final class FlushTracker {

    /** The flush state. The tracker alternates between IDLE and FLUSHING, and moves to FAILED if a round fails. */
    enum State {
        /** No flush round is in progress. */
        IDLE,
        /** A flush round is in progress. */
        FLUSHING,
        /** A flush failed: the directory is offline, and nothing is flushed any more. */
        FAILED,
        /** The log is closed: the results of running operations are ignored. Reached from every state. */
        STOPPED
    }

    /** A part of the log, other than a segment, that a round flushes only after it has changed. */
    private enum Dirty {
        /** The {@code partition.metadata} file. */
        TOPIC_ID,
        /** The partition directory, because files were added or removed. */
        PARTITION_DIRECTORY,
        /** The log directory, because the partition directory is new or renamed. */
        LOG_DIRECTORY
    }

    /** What a crashed process may have left unflushed. Recovery sets the state, and rounds advance it towards NONE. */
    private enum CrashLeftovers {
        /**
         * Like FILES, but producer snapshot directory entries may be unflushed too. Lasts until the first flush round
         * completes.
         */
        FILES_AND_SNAPSHOT_NAMES,
        /** Even unmodified files must be flushed. Ends with the first round that no truncation has invalidated. */
        FILES,
        NONE
    }

    /**
     * The state of the log when a flush round started.
     *
     * @param truncations the log's truncation count
     * @param sealed the sealed segments that the round covers
     */
    private record Round(long startNanos, long endOffset, long activeBaseOffset, long truncations,
            List<Segment> sealed) {
        static final Round NONE = new Round(0, 0, 0, 0, List.of());
    }

    private static final int LARGE_SNAPSHOT_BYTES = 16 * 1024;

    private final LogState log;
    private final Runnable onFlushed;
    private final InventoryFile inventory;
    /** Writes the leader epoch checkpoint. Recreated when the partition directory is renamed. */
    private CheckpointFile epochsFile;
    /** Sealed segments that no completed round has covered yet. */
    private final List<Segment> sealed = new ArrayList<>(0);
    /** Producer snapshots waiting for their records to be flushed, in offset order. */
    private final List<ProducerSnapshot> snapshots = new ArrayList<>(0);
    /** Recent producer snapshot writes, kept so that {@link #stop} can abandon them. */
    private final List<FileReplacement> replacements = new ArrayList<>(0);
    private final Timer flushTimer;
    private State state = State.IDLE;
    /** Whether a flush was requested during a round or while flushing was paused. */
    private boolean isRequested;
    /** Whether flushing is paused by {@link #hold}. */
    private boolean isPaused;
    /** What the next round must flush in addition to the segments. */
    private final Set<Dirty> dirty = EnumSet.noneOf(Dirty.class);
    private CrashLeftovers leftovers = CrashLeftovers.NONE;
    /** The number of segment rolls in this log that are not yet durable. */
    private int pendingRolls;
    /** The round's outstanding disk operations, plus one while operations are still being submitted. */
    private int roundOperations;
    /** The current or most recent round. */
    private Round round = Round.NONE;
    /** The metadata phase's outstanding writes, plus one while writes are still being submitted. */
    private int metadataOperations;
    /** The flushed end offset when the metadata phase started; the next recovery point. */
    private long metadataEndOffset;
    /** The log's truncation count when the metadata phase started. */
    private long metadataTruncations;
    /** The leader epochs in the checkpoint; null if they are not known. */
    private @Nullable List<EpochEntry> writtenEpochs = List.of();
    /** Callbacks to run when the metadata phase completes. */
    private final List<Runnable> onMetadataRest = new ArrayList<>(0);
    /** The callback of a pending {@link #close}, or null. */
    private @Nullable Runnable onClosed;

    /**
     * Creates a tracker for a log whose recovery point is already initialized. {@code onFlushed} is called whenever the
     * flushed end offset advances.
     */
    FlushTracker(LogState log, Runnable onFlushed) {
        this.log = log;
        this.onFlushed = onFlushed;
        this.inventory = new InventoryFile(log);
        this.epochsFile = newEpochsFile();
        this.flushTimer = log.context.timers().create("log flush", this::request);
    }

    public InventoryFile inventory() {
        return inventory;
    }

    private CheckpointFile newEpochsFile() {
        return new CheckpointFile(log.context.flushQueue(), log.directory(),
                LogFileNames.LEADER_EPOCHS, this::encodeEpochs);
    }

    /** Called after the partition directory is renamed. The flushed end offset waits until the rename is durable. */
    void onDirectoryRenamed() {
        epochsFile = newEpochsFile();
        inventory.abandon();
        dirty.add(Dirty.LOG_DIRECTORY);
    }

    /**
     * Called when the partition directory may be newly created. No record counts as flushed until the parent directory
     * and {@code partition.metadata} have been flushed.
     */
    public void onCreated() {
        if (!log.topicId().isZero()) {
            dirty.add(Dirty.TOPIC_ID);
        }
        dirty.add(Dirty.PARTITION_DIRECTORY);
        dirty.add(Dirty.LOG_DIRECTORY);
    }

    /** Called after files are added to or removed from the partition directory. */
    public void onDirectoryChanged() {
        dirty.add(Dirty.PARTITION_DIRECTORY);
    }

    /** Called on a roll. The roll stays pending until the sealed segment and the producer snapshot are flushed. */
    void onRolled(Segment segment) {
        onSealed(segment);
        pendingRolls++;
        log.context.rolls().add(1);
    }

    private void endRolls() {
        log.context.rolls().add(-pendingRolls);
        pendingRolls = 0;
    }

    /** Adds a sealed segment to the next flush round. */
    void onSealed(Segment segment) {
        sealed.add(segment);
    }

    /** Called after recovery, so that the next flush covers everything that may not be durable. */
    void onRecovered(RecoveredState recovered) {
        inventory.onRecovered(recovered);
        RecoveredState.Unflushed unflushed = recovered.unflushed();
        unflushed.snapshots().forEach(this::keep);
        if (unflushed.directoryMayBeNew()) {
            onCreated();
        }
        if (unflushed.afterKill()) {
            onLoadedAfterKill();
            unflushed.sealedSegments().forEach(this::onSealed);
        } else {
            onEpochsLoaded();
        }
    }

    /**
     * Applies {@code flush.ms} to the records that a crash left unflushed. Called once recovery's own writes are
     * durable, because a flush replaces some of the same files.
     */
    public void onRecoveryFlushed() {
        if (log.offsets.flushedEnd() < log.offsets.end()) {
            startFlushTimer();
        }
    }

    /**
     * Called when the log is loaded after a crash. Neither file contents nor directory entries can be assumed to be
     * durable. This includes the directory entries of producer snapshots.
     */
    private void onLoadedAfterKill() {
        dirty.add(Dirty.PARTITION_DIRECTORY);
        writtenEpochs = null;
        leftovers = log.snapshots.isEmpty() ? CrashLeftovers.FILES : CrashLeftovers.FILES_AND_SNAPSHOT_NAMES;
    }

    /** Called when a segment is removed and no longer needs to be flushed. */
    void onRemoved(Segment segment) {
        sealed.remove(segment);
    }

    /** The leader epochs were read from the checkpoint, which is therefore up to date. */
    private void onEpochsLoaded() {
        writtenEpochs = flushedEpochs();
    }

    /** Returns whether the leader epoch checkpoint is intact. If not, the next flush rewrites it. */
    public boolean verifyEpochs() {
        boolean isIntact = inventory.matchesEpochsOnDisk();
        if (!isIntact) {
            writtenEpochs = null;
        }
        return isIntact;
    }

    /** Takes a producer snapshot; it is written when the records below {@code offset} are flushed. */
    void snapshotAt(long offset) {
        if (!log.snapshots.contains(offset) && (snapshots.isEmpty()
                || snapshots.getLast().offset() != offset)) {
            snapshots.add(ProducerSnapshot.of(offset, log.producers().entries()));
        }
    }

    /** Whether the latest producer snapshot is large and still in memory. Each roll would buffer another snapshot. */
    boolean holdsLargeSnapshot() {
        return !snapshots.isEmpty() && snapshots.getLast().bytes().length > LARGE_SNAPSHOT_BYTES;
    }

    /** Queues an existing producer snapshot for writing, for example a snapshot rebuilt by recovery. */
    public void keep(ProducerSnapshot found) {
        snapshots.removeIf(pending -> pending.offset() == found.offset());
        snapshots.add(found);
        snapshots.sort(Comparator.comparingLong(ProducerSnapshot::offset));
    }

    /** Whether the producer snapshot at this offset may not be on disk yet. */
    public boolean isSnapshotPending(long offset) {
        if (metadataOperations > 0 || leftovers == CrashLeftovers.FILES_AND_SNAPSHOT_NAMES) {
            return true;
        }
        return !snapshots.isEmpty() && snapshots.get(0).offset() <= offset;
    }

    /**
     * Runs the callback when a metadata phase next completes, requesting a flush if necessary. The callback is never
     * run if the log directory goes offline first.
     */
    public void awaitSnapshots(Runnable then) {
        onMetadataRest.add(then);
        if (metadataOperations == 0) {
            request();
        }
    }

    /** Whether a callback is waiting for a metadata phase to complete. */
    public boolean hasSnapshotWaiters() {
        return !onMetadataRest.isEmpty();
    }

    /**
     * Whether enough of the records below {@code endOffset} are flushed for a leader to acknowledge them, or for a
     * follower to report them. Fewer than {@code flush.messages} ({@code log.flush.interval.messages}) records may be
     * unflushed, and none with {@code seedlog.fsync.acks}.
     */
    boolean canAcknowledge(long endOffset) {
        LogConfig config = log.config();
        return endOffset - log.offsets.flushedEnd() < (config.flushesAcknowledged() ? 1 : config.flushMessages());
    }

    /** Whether the last record cannot be {@linkplain #canAcknowledge acknowledged} until the next flush. */
    boolean isFlushRequired() {
        return !canAcknowledge(log.offsets.end());
    }

    /** Called after a write. Starts or schedules a flush according to {@code flush.messages} and {@code flush.ms}. */
    void onWritten() {
        startFlushTimer();
        // A running round may flush enough records. If it does not, the next round starts when it ends.
        boolean needsFlush = isFlushRequired() && state != State.FLUSHING;
        if (needsFlush || log.context.faults().at("log.flush")) {
            request();
        }
    }

    /** The delay is {@code flush.ms} ({@code log.flush.interval.ms}, {@code log.flush.scheduler.interval.ms}). */
    private void startFlushTimer() {
        long flushMs = log.config().flushMs();
        if (flushMs <= Long.MAX_VALUE / 1_000_000 && !flushTimer.armed()) {
            flushTimer.startIn(flushMs * 1_000_000);
        }
    }

    /** Flushes the records that were written under less strict flush settings. */
    void onConfigChanged(LogConfig previous) {
        boolean isStricter = log.config().flushMs() < previous.flushMs() || isFlushRequired();
        if (isStricter && log.offsets.flushedEnd() < log.offsets.end() && state != State.STOPPED) {
            flushTimer.startIn(0);
        }
    }

    /** The log was truncated to {@code endOffset}. */
    void onTruncated(long endOffset) {
        snapshots.removeIf(snapshot -> snapshot.offset() > endOffset);
        dirty.add(Dirty.PARTITION_DIRECTORY);
    }

    /** Requests a flush of everything written so far. If a round is in progress, a new round starts after it. */
    public void request() {
        if (isPaused) {
            isRequested = true;
        } else if (state == State.FLUSHING) {
            isRequested = true;
            log.context.probes().hit("log.flush.shared");
        } else if (state == State.IDLE && log.context.health().isOnline()) {
            begin();
        }
    }

    /** Prevents new rounds from starting until {@link #release}, so that the flushed end offset stops advancing. */
    public void hold() {
        isPaused = true;
    }

    /** Resumes flushing, and starts a round if a flush was requested since {@link #hold}. */
    public void release() {
        isPaused = false;
        if (isRequested) {
            request();
        }
    }

    /** Whether no flush or metadata file write is in progress. */
    public boolean isIdle() {
        return state == State.IDLE && metadataOperations == 0 && !inventory.isWriting();
    }

    private boolean isDurable() {
        return log.offsets.flushedEnd() == log.offsets.end() && sealed.isEmpty() && dirty.isEmpty();
    }

    private void begin() {
        assert state == State.IDLE : "only one flush round may run";
        flushTimer.stop();
        isRequested = false;
        if (isDurable()) {
            writeMetadata();
            return;
        }
        state = State.FLUSHING;
        round = new Round(log.context.clock().nanoTime(), log.offsets.end(), log.segments.active().baseOffset(),
                log.offsets.truncations(), List.copyOf(sealed));
        roundOperations = 1;
        Disk disk = log.context.disk();
        try {
            for (DiskFile file : filesToFlush()) {
                roundOperations++;
                file.flush((generation, end, failure) -> onOperation(failure));
            }
            flushNewNames(disk);
        } catch (DiskException e) {
            fail(e);
        }
        onOperation(null);
    }

    /** The files with unflushed content. For an empty file, flushing the directory is sufficient. */
    private List<DiskFile> filesToFlush() {
        List<DiskFile> files = new ArrayList<>(1);
        Segment active = log.segments.active();
        for (Segment segment : sealed) {
            if (leftovers != CrashLeftovers.NONE) {
                files.add(segment.file());
                files.addAll(segment.indexes().files());
            } else {
                segment.addUnflushed(files);
            }
        }
        if (!sealed.contains(active) && (leftovers != CrashLeftovers.NONE || !active.isFlushed())) {
            files.add(active.file());
        }
        return files;
    }

    private void flushNewNames(Disk disk) {
        if (dirty.remove(Dirty.TOPIC_ID)) {
            roundOperations++;
            log.context.flushQueue().submit(this::flushIdentity, this::onOperation);
        }
        if (dirty.remove(Dirty.PARTITION_DIRECTORY)) {
            roundOperations++;
            disk.flushDirectory(log.directory(), this::onOperation);
        }
        if (dirty.remove(Dirty.LOG_DIRECTORY)) {
            roundOperations++;
            disk.flushDirectory(log.context.health().directory(), this::onOperation);
        }
    }

    private void flushIdentity() {
        if (state != State.STOPPED) {
            DiskFile metadata = PartitionMetadata.open(log.context.flushQueue().disk(), log.directory());
            log.context.flushQueue().flush(metadata, (generation, end, failure) -> {
                metadata.close();
                onOperation(failure);
            });
        }
    }

    private void onOperation(@Nullable DiskException failure) {
        if (state == State.STOPPED) {
            return;
        }
        if (failure != null) {
            fail(failure);
        }
        assert roundOperations > 0 : "a flush completed twice";
        if (--roundOperations == 0 && state == State.FLUSHING) {
            onFlushed();
        }
    }

    private void fail(DiskException failure) {
        state = State.FAILED;
        log.context.health().fail("flushing " + log.directory(), failure);
    }

    private void onFlushed() {
        state = State.IDLE;
        log.context.flushes().record(log.context.clock().nanoTime() - round.startNanos());
        if (leftovers == CrashLeftovers.FILES_AND_SNAPSHOT_NAMES) {
            leftovers = CrashLeftovers.FILES;
        }
        // If the log was truncated during the round, the flushed records may be gone, so another round is needed.
        boolean isValid = round.truncations() == log.offsets.truncations();
        if (!isValid) {
            log.context.probes().hit("log.flush.outdated");
        } else {
            leftovers = CrashLeftovers.NONE;
            sealed.removeAll(round.sealed());
            inventory.onFlushed(round.activeBaseOffset());
            if (!dirty.contains(Dirty.PARTITION_DIRECTORY)) {
                inventory.onDirectoryDurable();
            }
            if (log.offsets.advanceFlushedEnd(round.endOffset())) {
                onFlushed.run();
            }
        }
        isRequested |= !isValid || isFlushRequired();
        if (isRequested && !isPaused && state == State.IDLE) {
            begin();
        }
        writeMetadata();
    }

    /** Runs the metadata phase: writes the metadata files for flushed records, then advances the recovery point. */
    private void writeMetadata() {
        if (metadataOperations > 0 || state == State.STOPPED || !log.context.health().isOnline()) {
            return;
        }
        metadataEndOffset = log.offsets.flushedEnd();
        metadataTruncations = log.offsets.truncations();
        metadataOperations = 1;
        try {
            while (!snapshots.isEmpty() && snapshots.get(0).offset() <= metadataEndOffset) {
                ProducerSnapshot snapshot = snapshots.remove(0);
                metadataOperations++;
                String path = log.snapshots.path(snapshot.offset());
                replacements.removeIf(FileReplacement::isComplete);
                replacements.add(FileReplacement.start(log.context.flushQueue(), log.directory(),
                        path.substring(log.directory().length() + 1), snapshot.bytes(), this::onMetadata));
                log.snapshots.add(snapshot.offset());
            }
            if (!flushedEpochs().equals(writtenEpochs)) {
                metadataOperations++;
                epochsFile.write(this::onMetadata);
                inventory.onChanged();
            }
            if (inventory.isOutdated()) {
                metadataOperations++;
                inventory.update(this::onMetadata);
            }
        } catch (DiskException e) {
            log.context.health().fail("writing an auxiliary file in " + log.directory(), e);
        }
        onMetadata(null);
    }

    private byte[] encodeEpochs() {
        writtenEpochs = flushedEpochs();
        inventory.onWritingEpochs(writtenEpochs);
        return LeaderEpochCache.encode(writtenEpochs);
    }

    /** The leader epochs of flushed records. Recovery has no use for an epoch without flushed records. */
    private List<EpochEntry> flushedEpochs() {
        LeaderEpochCache flushed = log.epochs().local();
        flushed.truncateFromEnd(log.offsets.flushedEnd());
        return flushed.entries();
    }

    /**
     * Calls back when no snapshot is being written. A truncation waits for this: a snapshot that is renamed after the
     * truncation would describe records that are gone.
     */
    void afterSnapshotWrites(Runnable then) {
        if (metadataOperations == 0) {
            then.run();
        } else {
            onMetadataRest.add(then);
        }
    }

    private void onMetadata(@Nullable DiskException failure) {
        if (state == State.STOPPED) {
            return;
        }
        if (failure != null) {
            log.context.health().fail("writing an auxiliary file in " + log.directory(), failure);
        }
        assert metadataOperations > 0 : "a metadata write completed twice";
        if (--metadataOperations > 0 || !log.context.health().isOnline()) {
            return;
        }
        if (metadataTruncations == log.offsets.truncations()) {
            log.offsets.advanceRecoveryPoint(metadataEndOffset);
        }
        if (sealed.isEmpty()) {
            endRolls();
        }
        if (!onMetadataRest.isEmpty()) {
            List<Runnable> waiting = List.copyOf(onMetadataRest);
            onMetadataRest.clear();
            waiting.forEach(Runnable::run);
        }
        boolean isSnapshotDue = !snapshots.isEmpty() && snapshots.get(0).offset() <= log.offsets.flushedEnd();
        boolean more = metadataEndOffset < log.offsets.flushedEnd() || metadataTruncations != log.offsets.truncations()
                || isSnapshotDue || inventory.isOutdated();
        if (more) {
            writeMetadata();
        } else {
            checkClosed();
        }
    }

    /** Calls {@code closed} once the entire log is flushed, or immediately if the log has never had a record. */
    void close(Runnable closed) {
        if (log.offsets.end() == 0 && state == State.IDLE) {
            // Recovery loads this log as empty, no matter which of its files survive a power failure.
            closed.run();
            return;
        }
        onClosed = closed;
        isPaused = false;
        inventory.onClosing();
        request();
    }

    private void checkClosed() {
        if (onClosed != null && state == State.IDLE) {
            if (!isDurable() || log.offsets.recoveryPoint() < log.offsets.end()) {
                begin();
                return;
            }
            assert log.offsets.recoveryPoint() == log.offsets.end() : "a clean shutdown must flush the entire log";
            Runnable closed = onClosed;
            onClosed = null;
            closed.run();
        }
    }

    /** The log is closed and may be deleted: the results of running operations are ignored. */
    void stop() {
        state = State.STOPPED;
        endRolls();
        flushTimer.stop();
        epochsFile.abandon();
        inventory.abandon();
        replacements.forEach(FileReplacement::abandon);
    }
}
