package dev.seedlog.log.recovery;

import dev.seedlog.log.DamagedRanges;
import dev.seedlog.log.file.TruncationMarker;

/**
 * Decides whether a recovered log has lost records. This must be stored durably before recovery changes the files that
 * show the loss. The broker then registers as one that lost data. If no power failure explains the loss, the log
 * also {@linkplain DamagedRanges#isEndMissing lacks its end}.
 */
final class MissingRecords {

    private final RecoveryHints hints;
    /** Whether a truncation was pending when the process died, which explains missing records. */
    private boolean truncating;
    private boolean lost;
    private boolean noted;
    private boolean incomplete;

    MissingRecords(RecoveryHints hints) {
        this.hints = hints;
    }

    /**
     * Reports whether the log has a {@link TruncationMarker}. It is ignored after a reboot, because a power failure may
     * restore a marker that was removed.
     */
    void foundTruncationMarker(boolean found) {
        truncating = found && !hints.machineWasBooted();
    }

    boolean isTruncationPending() {
        return truncating;
    }

    /**
     * Reports that records from {@code offset} on are missing, or valid but not served. A power failure explains this
     * if they were neither committed nor flushed.
     */
    void from(long offset) {
        lost |= !truncating && (!hints.machineWasBooted() || offset < hints.heldUpTo());
        incomplete |= !truncating && hints.survivesCrash(offset);
    }

    /** Reports that flushed records are missing, and that nothing has deleted them. */
    void vanished() {
        lost = true;
        incomplete = true;
    }

    /** Reports that the log has no segment or no topic id. Only the metadata shows whether it ever had records. */
    void foundEmptied() {
        incomplete |= !truncating;
    }

    /** Reports that flushed records seem to be below the log start. If that is unknown, they may be missing. */
    void belowStart() {
        lost |= !truncating && !hints.startKnown();
    }

    /**
     * Reports the end of the log. The checkpoints may have later records, or valid ones may exist that are not served.
     */
    void endAt(long endOffset, boolean validBehind) {
        if (validBehind || endOffset < hints.heldUpTo()) {
            from(endOffset);
        }
    }

    /** Adds the missing end to an incomplete log. Returns whether its marker is new, and must be flushed. */
    boolean mark(LogDraft log) {
        if (!incomplete || log.damage.isEndMissing()) {
            return false;
        }
        log.damage.addMissingEnd();
        log.context.health().check();
        return log.damage.isEndMissing();
    }

    /** Whether a loss was found since the last call. */
    boolean takeNews() {
        boolean news = lost && !noted;
        noted = lost;
        return news;
    }
}
