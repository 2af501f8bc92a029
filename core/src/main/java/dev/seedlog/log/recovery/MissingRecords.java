package dev.seedlog.log.recovery;

import dev.seedlog.log.file.TruncationMarker;
import java.util.EnumSet;
import java.util.Set;

/**
 * Collects the verdicts on the findings of one recovery. A {@link Loss} must be durable before recovery changes the
 * files that show it. Otherwise a second crash would leave a shorter log that looks whole.
 */
final class MissingRecords {

    private final RecoveryHints hints;
    private final Set<Loss> losses = EnumSet.noneOf(Loss.class);
    /** Whether a truncation was pending when the process died, which explains missing records. */
    private boolean truncating;
    private boolean isLossReported;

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

    /** Judges a finding whose verdict depends on no offset. */
    void found(Loss.Finding finding) {
        found(finding, 0);
    }

    /** Judges a finding about the records from an offset on. */
    void found(Loss.Finding finding, long offset) {
        losses.add(Loss.of(finding, offset, hints, truncating));
    }

    /** Adds the missing end to an incomplete log. Returns whether its marker is new, and must be flushed. */
    boolean mark(LogDraft log) {
        if (losses.stream().noneMatch(Loss::isReportedForReplica) || log.damage.isEndMissing()) {
            return false;
        }
        log.damage.addMissingEnd();
        log.context.health().check();
        return log.damage.isEndMissing();
    }

    /** Whether the broker must register as one that lost data. Returns true at most once. */
    boolean takeUnreportedLoss() {
        boolean unreported = !isLossReported && losses.stream().anyMatch(Loss::isReportedForBroker);
        isLossReported |= unreported;
        return unreported;
    }
}
