package dev.seedlog.log;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.Timer;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.file.CheckpointFile;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Flushes a log and tracks how much of it is flushed.
 *
 * <p>A round flushes the active segment, the segments and indexes sealed since the last round, and the directory if
 * files were added or removed. Requests during a round share the next one (group commit). After a round,
 * {@link OrderedOffsets#flushedEnd} is the log's end at the round's start. Only then producer snapshots and leader
 * epochs of those records are written. When these are durable too, {@link OrderedOffsets#recoveryPoint} follows.
 */
final class FlushTracker {

    /** The state of the flush round. IDLE and FLUSHING lead to each other; FLUSHING leads to FAILED. */
    enum State {
        /** No round runs. */
        IDLE,
        /** A round runs. */
        FLUSHING,
        /** A flush failed: the directory is offline, and nothing is flushed any more. */
        FAILED,
        /** The log is closed: the results of running operations are ignored. Reached from every state. */
        STOPPED
    }

    private static final int LARGE_SNAPSHOT_BYTES = 16 * 1024;

    private final LogState log;
    private final Runnable onFlushed;
    private final InventoryFile inventory;
    private CheckpointFile epochsFile;
    private final List<Segment> sealed = new ArrayList<>(0);
    private final List<ProducerSnapshot> snapshots = new ArrayList<>(0);
    private final List<FileReplacement> replacements = new ArrayList<>(0);
    private final Timer flushTimer;
    private State state = State.IDLE;
    private boolean again;
    private boolean held;
    private boolean directoryChanged;
    private boolean parentChanged;
    private boolean identityChanged;
    private boolean namesUncertain;
    private long unflushedRecords;
    private int pendingRolls;
    private int roundOperations;
    private long roundStartNanos;
    private long roundEndOffset;
    private long roundBaseOffset;
    private long roundTruncations;
    private List<Segment> roundSealed = List.of();
    private int metadataOperations;
    private long metadataEndOffset;
    private long metadataTruncations;
    /** The leader epochs in the checkpoint; null if they are not known. */
    private @Nullable List<EpochEntry> writtenEpochs = List.of();
    /** A killed process may have written files without flushing them. */
    private boolean filesUncertain;
    private final List<Runnable> onMetadataRest = new ArrayList<>(0);
    private @Nullable Runnable onClosed;

    /**
     * Creates the tracker of a log whose recovery point is set. {@code onFlushed} is called when the flushed end
     * advances.
     */
    FlushTracker(LogState log, Runnable onFlushed) {
        this.log = log;
        this.onFlushed = onFlushed;
        this.inventory = new InventoryFile(log);
        this.epochsFile = newEpochsFile();
        this.flushTimer = log.context.timers().create("log flush", this::request);
    }

    InventoryFile inventory() {
        return inventory;
    }

    private CheckpointFile newEpochsFile() {
        return new CheckpointFile(log.context.flushQueue(), log.directory,
                LogFileNames.LEADER_EPOCHS, this::encodeEpochs);
    }

    /** The log's directory was renamed. Until the new name is durable, no further record counts as flushed. */
    void onDirectoryRenamed() {
        epochsFile = newEpochsFile();
        inventory.abandon();
        parentChanged = true;
    }

    /**
     * The log's directory may be new. Before its parent and {@code partition.metadata} are flushed, no record counts as
     * flushed.
     */
    void onCreated() {
        identityChanged = !log.topicId.isZero();
        directoryChanged = true;
        parentChanged = true;
    }

    /** Files were added to the log's directory or removed from it. */
    void onDirectoryChanged() {
        directoryChanged = true;
    }

    /** The active segment was sealed. The roll is pending until its files and its producer snapshot are flushed. */
    void onRolled(Segment segment) {
        onSealed(segment);
        pendingRolls++;
        log.context.rolls().add(1);
    }

    private void endRolls() {
        log.context.rolls().add(-pendingRolls);
        pendingRolls = 0;
    }

    /** A segment was sealed and is not flushed as a whole yet. */
    void onSealed(Segment segment) {
        sealed.add(segment);
    }

    /** The log was recovered: the next flush covers the parts that may not be durable. */
    void onRecovered(RecoveredState.Unflushed unflushed) {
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
     * The log was loaded after a kill: file contents and file names may not be durable, those of producer snapshots
     * included.
     */
    private void onLoadedAfterKill() {
        directoryChanged = true;
        filesUncertain = true;
        writtenEpochs = null;
        namesUncertain = !log.snapshots.isEmpty();
    }

    /** A segment was removed: it needs no flush any more. */
    void onRemoved(Segment segment) {
        sealed.remove(segment);
    }

    /** The leader epochs were read from the checkpoint, which is therefore up to date. */
    private void onEpochsLoaded() {
        writtenEpochs = flushedEpochs();
    }

    /** The file of the leader epochs is damaged. The next flush writes it again. */
    void onEpochsDamaged() {
        writtenEpochs = null;
    }

    /** Takes a producer snapshot; it is written when the records below {@code offset} are flushed. */
    void snapshotAt(long offset) {
        if (!log.snapshots.contains(offset) && (snapshots.isEmpty()
                || snapshots.get(snapshots.size() - 1).offset() != offset)) {
            snapshots.add(ProducerSnapshot.of(offset, log.producers.entries()));
        }
    }

    /** Whether the last snapshot is large and still in memory. A roll would add another one. */
    boolean holdsLargeSnapshot() {
        return !snapshots.isEmpty() && snapshots.get(snapshots.size() - 1).bytes().length > LARGE_SNAPSHOT_BYTES;
    }

    /** Writes a producer snapshot that recovery has rebuilt. */
    void keep(ProducerSnapshot found) {
        snapshots.removeIf(pending -> pending.offset() == found.offset());
        snapshots.add(found);
        snapshots.sort(Comparator.comparingLong(ProducerSnapshot::offset));
    }

    /** Whether the producer snapshot at this offset may not be on disk yet. */
    boolean isSnapshotPending(long offset) {
        return metadataOperations > 0 || namesUncertain || !snapshots.isEmpty() && snapshots.get(0).offset() <= offset;
    }

    /** Calls back in a later turn, when more snapshots are on disk; never if the directory goes offline before. */
    void awaitSnapshots(Runnable then) {
        onMetadataRest.add(then);
        if (metadataOperations == 0) {
            request();
        }
    }

    /** Records were written: flushes them now or later, by {@code flush.messages} and {@code flush.ms}. */
    void onWritten(long records) {
        unflushedRecords += records;
        LogConfig config = log.config;
        // The limits are flush.messages (log.flush.interval.messages) and flush.ms (log.flush.interval.ms,
        // log.flush.scheduler.interval.ms).
        if (config.flushesAcknowledged() || unflushedRecords >= config.flushMessages()
                || log.context.faults().at("log.flush")) {
            request();
        } else if (config.flushMs() != Long.MAX_VALUE && !flushTimer.armed()) {
            flushTimer.startIn(config.flushMs() > Long.MAX_VALUE / 1_000_000 ? Long.MAX_VALUE
                    : config.flushMs() * 1_000_000);
        }
    }

    /** The log was truncated to {@code endOffset}. */
    void onTruncated(long endOffset) {
        snapshots.removeIf(snapshot -> snapshot.offset() > endOffset);
        directoryChanged = true;
    }

    /** Flushes the log as it is now. If a round runs, another one follows it. */
    void request() {
        if (held) {
            again = true;
        } else if (state == State.FLUSHING) {
            again = true;
            log.context.probes().hit("log.flush.shared");
        } else if (state == State.IDLE && log.context.health().isOnline()) {
            begin();
        }
    }

    /** Starts no further round until {@link #release}, so that the flushed end does not advance. */
    void hold() {
        held = true;
    }

    /** Starts the round that was requested since {@link #hold}. */
    void release() {
        held = false;
        if (again) {
            request();
        }
    }

    /** Whether no flush is running, and no small file is being written. */
    boolean isIdle() {
        return state == State.IDLE && metadataOperations == 0 && !inventory.isWriting();
    }

    private boolean isDurable() {
        return log.offsets.flushedEnd() == log.offsets.end() && sealed.isEmpty() && !directoryChanged && !parentChanged
                && !identityChanged;
    }

    private void begin() {
        flushTimer.stop();
        again = false;
        unflushedRecords = 0;
        if (isDurable()) {
            writeMetadata();
            return;
        }
        state = State.FLUSHING;
        roundStartNanos = log.context.clock().nanoTime();
        roundEndOffset = log.offsets.end();
        roundBaseOffset = log.segments.active().baseOffset();
        roundTruncations = log.truncations;
        roundSealed = List.copyOf(sealed);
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

    /** The files with unflushed content. An empty file has only its name, which the directory holds. */
    private List<DiskFile> filesToFlush() {
        List<DiskFile> files = new ArrayList<>(1);
        Segment active = log.segments.active();
        for (Segment segment : sealed) {
            if (filesUncertain) {
                files.add(segment.file());
                files.addAll(segment.indexes().files());
            } else {
                segment.addUnflushed(files);
            }
        }
        if (!sealed.contains(active) && (filesUncertain || !active.isFlushed())) {
            files.add(active.file());
        }
        return files;
    }

    private void flushNewNames(Disk disk) {
        if (identityChanged) {
            identityChanged = false;
            roundOperations++;
            log.context.flushQueue().submit(this::flushIdentity, this::onOperation);
        }
        if (directoryChanged) {
            directoryChanged = false;
            roundOperations++;
            disk.flushDirectory(log.directory, this::onOperation);
        }
        if (parentChanged) {
            parentChanged = false;
            roundOperations++;
            disk.flushDirectory(log.context.health().directory(), this::onOperation);
        }
    }

    private void flushIdentity() {
        if (state != State.STOPPED) {
            DiskFile metadata = PartitionMetadata.open(log.context.flushQueue().disk(), log.directory);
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
        if (--roundOperations == 0 && state == State.FLUSHING) {
            onFlushed();
        }
    }

    private void fail(DiskException failure) {
        state = State.FAILED;
        log.context.health().fail("flushing " + log.directory, failure);
    }

    private void onFlushed() {
        state = State.IDLE;
        log.context.flushes().record(log.context.clock().nanoTime() - roundStartNanos);
        namesUncertain = false;
        // The round flushed records that a truncation has removed since: another round is needed.
        boolean counts = roundTruncations == log.truncations;
        if (!counts) {
            log.context.probes().hit("log.flush.outdated");
        } else {
            filesUncertain = false;
            sealed.removeAll(roundSealed);
            inventory.onFlushed(roundBaseOffset);
            if (log.offsets.advanceFlushedEnd(roundEndOffset)) {
                onFlushed.run();
            }
        }
        if ((again || !counts) && !held && state == State.IDLE) {
            begin();
        }
        writeMetadata();
    }

    /** Writes the snapshots and leader epochs of flushed records; then the recovery point follows. */
    private void writeMetadata() {
        if (metadataOperations > 0 || state == State.STOPPED || !log.context.health().isOnline()) {
            return;
        }
        metadataEndOffset = log.offsets.flushedEnd();
        metadataTruncations = log.truncations;
        metadataOperations = 1;
        try {
            while (!snapshots.isEmpty() && snapshots.get(0).offset() <= metadataEndOffset) {
                ProducerSnapshot snapshot = snapshots.remove(0);
                metadataOperations++;
                String path = log.snapshots.path(snapshot.offset());
                replacements.removeIf(FileReplacement::isComplete);
                replacements.add(FileReplacement.start(log.context.flushQueue(), log.directory,
                        path.substring(log.directory.length() + 1), snapshot.bytes(), this::onMetadata));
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
            log.context.health().fail("writing beside " + log.directory, e);
        }
        onMetadata(null);
    }

    private byte[] encodeEpochs() {
        writtenEpochs = flushedEpochs();
        log.epochsChecksum = LeaderEpochs.checksum(writtenEpochs);
        return LeaderEpochs.encode(writtenEpochs);
    }

    /** The leader epochs of flushed records. An epoch without one is of no use when the log is loaded. */
    private List<EpochEntry> flushedEpochs() {
        return log.epochs.below(log.offsets.flushedEnd());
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
            log.context.health().fail("writing beside " + log.directory, failure);
        }
        if (--metadataOperations > 0 || !log.context.health().isOnline()) {
            return;
        }
        if (metadataTruncations == log.truncations) {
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
        boolean more = metadataEndOffset < log.offsets.flushedEnd() || metadataTruncations != log.truncations
                || !snapshots.isEmpty() && snapshots.get(0).offset() <= log.offsets.flushedEnd()
                || inventory.isOutdated();
        if (more) {
            writeMetadata();
        } else {
            checkClosed();
        }
    }

    /** Calls {@code closed} once the whole log is flushed: at once if it never had a record. */
    void close(Runnable closed) {
        if (log.offsets.end() == 0 && state == State.IDLE) {
            // Recovery loads this log as empty, whatever a power failure leaves of it.
            closed.run();
            return;
        }
        onClosed = closed;
        held = false;
        inventory.onClosing();
        request();
    }

    private void checkClosed() {
        if (onClosed != null && state == State.IDLE) {
            if (!isDurable() || log.offsets.recoveryPoint() < log.offsets.end()) {
                begin();
                return;
            }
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
