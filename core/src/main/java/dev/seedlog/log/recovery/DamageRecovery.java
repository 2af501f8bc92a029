package dev.seedlog.log.recovery;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.log.SegmentVerification;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.DamageMarker;
import dev.seedlog.log.producer.ProducerReplay;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the damaged ranges of a log while it is loaded: those that a {@link DamageMarker} points to, and those that
 * recovery meets below the recovery point. These records were flushed, so no crash has torn them. Recovery skips the
 * ranges from then on.
 */
final class DamageRecovery {

    private final LogDraft log;
    private final RecoveryHints hints;
    private final List<DamageMarker> markers = new ArrayList<>(0);
    private final List<Segment> verified = new ArrayList<>(0);
    private int examinedMarkers;
    private @Nullable SegmentVerification verification;

    DamageRecovery(LogDraft log, RecoveryHints hints) {
        this.log = log;
        this.hints = hints;
    }

    /**
     * Reads the markers, and deletes the producer snapshots that were made without damaged batches.
     *
     * @return the base offset of the first segment whose indexes and producer state must be rebuilt, since its file may
     *     have been restored; {@link Long#MAX_VALUE} if there is none
     */
    long readMarkers(List<DirectoryEntry> entries, List<Long> baseOffsets) {
        long rebuildFrom = Long.MAX_VALUE;
        for (DirectoryEntry entry : entries) {
            DamageMarker marker = DamageMarker.of(entry.name());
            if (marker != null) {
                markers.add(marker);
                if (marker.equals(DamageMarker.INCOMPLETE)) {
                    log.damage.addMissingEnd();
                }
                if (marker.kind() == DamageMarker.Kind.UNREPLAYED && baseOffsets.contains(marker.offset())) {
                    rebuildFrom = Math.min(rebuildFrom, marker.offset());
                }
            }
        }
        if (rebuildFrom < Long.MAX_VALUE) {
            log.snapshots.deleteAbove(rebuildFrom);
        }
        return rebuildFrom;
    }

    /** Does a part of the pending verifications; false if there is none, so that recovery can continue. */
    boolean advance() {
        while (verification == null && examinedMarkers < markers.size()) {
            DamageMarker marker = markers.get(examinedMarkers++);
            if (marker.marksDamagedBytes() && log.segments.hasBase(marker.offset())) {
                verify(log.segments.get(log.segments.floor(marker.offset())));
            }
        }
        if (verification == null) {
            return false;
        }
        if (verification.advance()) {
            verification = null;
        }
        return true;
    }

    /** Starts a verification if the check of a segment may have ended at damage. The check must then be repeated. */
    boolean verifyAfter(SegmentCheck check, Segment segment) {
        long nextBase = log.segments.endOffset(log.segments.floor(segment.baseOffset()), Long.MAX_VALUE);
        boolean isSuspect = check.problem() == null ? check.endOffset() > nextBase && nextBase <= tornFromOffset()
                : !check.isMisplaced() && check.endOffset() < tornFromOffset();
        return isSuspect && verify(segment);
    }

    /** Does a part of a replay, or of the verification of a segment that it has failed in; true if it is complete. */
    boolean advance(ProducerReplay replay) {
        try {
            if (advance() || !replay.advance()) {
                return false;
            }
            log.damage.refresh();
            return true;
        } catch (CorruptFileException e) {
            Segment segment = log.damage.segmentNamedBy(e);
            if (segment == null || !verify(segment)) {
                throw e;
            }
            return false;
        }
    }

    private boolean verify(Segment segment) {
        if (!log.kind.isRepairable() || verified.contains(segment)) {
            return false;
        }
        verified.add(segment);
        verification = SegmentVerification.inRecovery(log.context, log, log.contents, segment,
                Math.max(hints.recoveryPoint(), log.logEndOffset), tornFromOffset());
        return true;
    }

    private long tornFromOffset() {
        return hints.clean() ? Long.MAX_VALUE : hints.recoveryPoint();
    }

    /** Adds the marked holes whose segments have not been put back. All indexes must be complete. */
    void addMarkedHoles() {
        for (DamageMarker marker : markers) {
            int number = log.segments.floor(marker.offset());
            if (marker.kind() == DamageMarker.Kind.MISSING && number >= 0 && number + 1 < log.segments.size()
                    && !hasBatchFrom(log.segments.get(number), marker.offset())) {
                log.damage.addMissing(marker.offset(), log.segments.get(number + 1).baseOffset(),
                        MissingSegments.PROBLEM);
            }
        }
    }

    private static boolean hasBatchFrom(Segment segment, long offset) {
        try {
            return segment.locate(offset, 0);
        } catch (CorruptFileException e) {
            // The scrubber will find that damage. The hole is kept, because nothing shows that it is filled.
            return false;
        }
    }

    /** Whether the last process knew of a hole that begins at this offset. Retention has not made that gap. */
    boolean isMarkedAsHole(long offset) {
        return markers.contains(new DamageMarker(DamageMarker.Kind.MISSING, offset));
    }

    /** The offset of the first hole that the last process knew of; {@link Long#MAX_VALUE} if there is none. */
    long firstMarkedHole() {
        return markers.stream().filter(marker -> marker.kind() == DamageMarker.Kind.MISSING)
                .mapToLong(DamageMarker::offset).min().orElse(Long.MAX_VALUE);
    }

    /** Whether the last process has left markers of damage. */
    boolean hasMarkers() {
        return !markers.isEmpty();
    }

    /** Removes the markers of damage that is gone, once the rebuilt indexes are in place. */
    void removeOutdatedMarkers() {
        if (hasMarkers()) {
            log.damage.markersFound(markers);
            log.damage.refresh();
        }
    }
}
