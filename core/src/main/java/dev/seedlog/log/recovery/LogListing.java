package dev.seedlog.log.recovery;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.epoch.LeaderEpochCache;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.PartitionMetadata;
import dev.seedlog.log.file.SidecarFormatCheck;
import dev.seedlog.log.integrity.Inventory;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first step of log recovery. Lists the segment files, reads the log's metadata files, and decides which segments
 * can be trusted without being scanned.
 */
final class LogListing {

    private static final Logger LOGGER = LoggerFactory.getLogger(LogListing.class);

    private final RecoveringLog log;
    private final RecoveryHints hints;
    private final MissingRecords missing;
    private final MissingSegments missingSegments;
    private final CorruptRangeLoader corruption;
    private final RecoveryChanges changes;
    private final List<Long> baseOffsets = new ArrayList<>(1);
    private long untrustedFrom;
    private boolean trustsAll;

    LogListing(RecoveringLog log, RecoveryHints hints, MissingRecords missing, MissingSegments missingSegments,
            CorruptRangeLoader corruption, RecoveryChanges changes) {
        this.log = log;
        this.hints = hints;
        this.missing = missing;
        this.missingSegments = missingSegments;
        this.corruption = corruption;
        this.changes = changes;
    }

    /** Reads a directory that has no {@link LeftoverFiles}. */
    void read(List<DirectoryEntry> entries) {
        for (DirectoryEntry entry : entries) {
            SidecarFormatCheck.checkName(log.directory, entry.name());
            long offset = LogFileNames.offsetOf(entry.name());
            if (entry.name().equals(LogFileNames.TRUNCATING)) {
                changes.onTruncationMarkerFound();
            } else if (entry.name().equals(LogFileNames.UNVERIFIED_END)) {
                log.corruption.markEndUnverified();
            }
            if (offset < 0 || entry.directory()) {
                continue;
            }
            if (LogFileNames.isFile(entry.name(), offset, LogFileNames.LOG)) {
                baseOffsets.add(offset);
            } else if (LogFileNames.isFile(entry.name(), offset, LogFileNames.SNAPSHOT)) {
                log.snapshots.add(offset);
            }
        }
        missing.foundTruncationMarker(changes.isTruncationMarked());
        baseOffsets.sort(null);
        readInventory(entries.stream().anyMatch(entry -> entry.name().equals(LogFileNames.INVENTORY)));
        log.topicId = PartitionMetadata.read(log.context.disk(), log.context.probes(), log.directory);
        if (baseOffsets.isEmpty() || log.topicId.isZero()) {
            missing.found(Loss.Finding.EMPTIED);
        }
        deleteBelowStart();
        if (LeftoverFiles.deleteOrphanIndexes(log.context.disk(), log.directory, entries, baseOffsets)) {
            changes.onDirectoryChanged();
        }
        boolean clean = hints.wasClosed(log.snapshots) & loadEpochs();
        long rebuildFrom = corruption.readMarkers(entries, baseOffsets);
        noteMissingBeginning();
        log.logStartOffset = hints.logStartOffset();
        log.epochsRebuiltFrom = rebuildFrom;
        untrustedFrom = Math.min(clean ? Long.MAX_VALUE : hints.firstUntrusted(baseOffsets, log), rebuildFrom);
        trustsAll = clean && untrustedFrom == Long.MAX_VALUE;
    }

    /**
     * Reads the inventory, or deletes it as stale if Kafka used the log last. The inventory is written before a log
     * gets a recovery point or an offset gap, so a log with recovery point 0 may not have the file yet.
     */
    private void readInventory(boolean exists) {
        if (hints.lastRun().wasKafka()) {
            if (exists) {
                log.context.disk().delete(log.directory + "/" + LogFileNames.INVENTORY);
                changes.onDirectoryChanged();
            }
        } else if (exists || hints.recoveryPoint() == 0) {
            log.inventory = exists ? Inventory.read(log.context.disk(), log.directory) : Inventory.EMPTY;
        }
        if (log.inventory != null) {
            log.gapsBelow = Math.max(log.inventory.gapsBelow(), hints.knownCompactedBelow());
            log.inventory.segments().forEach(listed -> missingSegments.expect(listed.baseOffset()));
        } else if (!log.kind.mayBeCompacted()) {
            log.gapsBelow = 0;
        }
    }

    /** Returns false if the leader epochs must be rebuilt from the batches. */
    private boolean loadEpochs() {
        Inventory inventory = log.inventory;
        // An inventory that omits a flushed segment is stale, and so is a leader epoch checkpoint that matches it.
        boolean isCurrent = inventory != null && baseOffsets.stream().skip(1)
                .noneMatch(base -> base > inventory.lastBaseOffset() && base < hints.recoveryPoint());
        // If the log start is unknown, records may be served again after their epochs were removed.
        long from = hints.startKnown() || baseOffsets.isEmpty() ? Long.MAX_VALUE : baseOffsets.get(0);
        if (!log.epochs.load(log.context, log.directory, from,
                checksum -> inventory == null || (isCurrent && checksum == inventory.epochsChecksum()))) {
            return false;
        }
        log.checkpointedEpochs = LeaderEpochCache.of(log.epochs.entries());
        log.epochsChecksum = LeaderEpochCache.checksum(log.epochs.entries());
        // A backup may have been taken before the checkpoint listed the epochs of its last batches.
        boolean isRestored = hints.clean() && !hints.wasClosed(log.snapshots);
        log.epochsCheckedBelow = isCurrent && !isRestored ? hints.recoveryPoint() : 0;
        return true;
    }

    /** Detects and reports segments that are missing from the start of the log. */
    private void noteMissingBeginning() {
        long startOffset = baseOffsets.isEmpty() ? Long.MAX_VALUE : expectedStart(baseOffsets.get(0));
        if (baseOffsets.isEmpty() || baseOffsets.get(0) <= startOffset) {
            return;
        }
        log.context.probes().report(LOGGER,
                new RecoveryEvent.FoundStartMissing(log.partition, log.directory, baseOffsets.get(0), startOffset));
        log.context.probes().hit("log.recovery.beginning-lost");
        missing.found(Loss.Finding.MISSING, startOffset);
        missingSegments.expectFirst(startOffset);
    }

    /**
     * Returns the offset at which the log should start. If retention deleted the leading segments, the leader epoch
     * cache starts at the remaining segments too. If the log start offset checkpoint is unavailable, the inventory or a
     * missing-records marker is used to detect a loss.
     */
    private long expectedStart(long firstBaseOffset) {
        // Leader epochs that were rebuilt while the first segments were missing also start at the remaining segments.
        boolean wasDeleted = log.epochs.beginFrom(firstBaseOffset) && corruption.firstMarkedHole() >= firstBaseOffset;
        if (hints.startKnown() || hasLostPowerBeforeFirstFlush()) {
            return wasDeleted ? firstBaseOffset : hints.logStartOffset();
        }
        Inventory inventory = log.inventory;
        EpochEntry earliest = log.epochs.earliest();
        long listedStart = firstBaseOffset;
        if (!wasDeleted && inventory != null && !inventory.segments().isEmpty()) {
            listedStart = Math.max(inventory.startOffset(), hints.logStartOffset());
        } else if (earliest != null && !wasDeleted && !mayAssumeDeletion()) {
            listedStart = Math.max(earliest.startOffset(), hints.logStartOffset());
        }
        return Math.min(listedStart, corruption.firstMarkedHole());
    }

    /**
     * Whether missing records count as deleted when no file records the log start offset. A replica must not guess: if
     * it became the leader, its followers would delete their copies too. It reports the records as missing instead, and
     * either refetches them or learns the leader's log start offset. Kafka does not record the offset for every log.
     */
    boolean mayAssumeDeletion() {
        return !log.isReplicated || !log.kind.isRepairable() || hints.lastRun().wasKafka();
    }

    /**
     * Whether the host has rebooted, and the replica has no producer snapshot or inventory entry, which are written
     * after a flush. Retention waits for those files, so it cannot explain a missing segment.
     */
    private boolean hasLostPowerBeforeFirstFlush() {
        return log.kind.isRepairable() && hints.hasHostRebooted() && !hints.clean() && !hints.lastRun().wasKafka()
                && log.snapshots.isEmpty() && (log.inventory == null || log.inventory.segments().isEmpty());
    }

    /**
     * Deletes segments that lie entirely below the log start offset, provided that a later segment reaches that offset
     * and the inventory confirms it. Otherwise, retention deletes them after the log is loaded.
     */
    private void deleteBelowStart() {
        long firstKept = hints.firstKept(baseOffsets, log.snapshots);
        boolean startReached = !baseOffsets.isEmpty()
                && baseOffsets.getLast() >= hints.logStartOffset();
        boolean isStartListed = log.inventory == null || log.inventory.startOffset() >= firstKept;
        while (startReached && isStartListed && baseOffsets.get(0) < firstKept) {
            Segment.open(log.context, log.directory, baseOffsets.remove(0), log.config).delete();
            changes.onDirectoryChanged();
        }
    }

    /** The base offsets of the segments, in ascending order. */
    List<Long> baseOffsets() {
        return baseOffsets;
    }

    /** The base offset of the first segment that is not trusted. */
    long untrustedFrom() {
        return untrustedFrom;
    }

    /** Whether the files were left by a clean shutdown and no marker file requires a rescan. */
    boolean trustsAll() {
        return trustsAll;
    }
}
