package dev.seedlog.log.recovery;

import dev.seedlog.log.file.TruncationMarker;
import java.util.EnumSet;
import java.util.Set;

/**
 * Tracks the records that recovery finds missing in a log. A {@link Loss} must be recorded durably before recovery
 * modifies the evidence of that loss. Otherwise, a second crash would leave a shortened log that appears intact.
 */
final class MissingRecords {

    private final RecoveryHints hints;
    private final Set<Loss> losses = EnumSet.noneOf(Loss.class);
    /** Whether a truncation was pending when the process died, which explains missing records. */
    private boolean truncating;
    private boolean isLossReported;
    /** The offset from which corrupt bytes have been cut, which explains why the log ends early. */
    private long corruptFromOffset = Long.MAX_VALUE;

    MissingRecords(RecoveryHints hints) {
        this.hints = hints;
    }

    /**
     * Reports whether the log has a {@link TruncationMarker}. It is ignored after a reboot, because a power failure may
     * restore a marker that was removed.
     */
    void foundTruncationMarker(boolean found) {
        truncating = found && !hints.hasHostRebooted();
    }

    boolean isTruncationPending() {
        return truncating;
    }

    /** Classifies and records a finding that does not depend on an offset. */
    void found(Loss.Finding finding) {
        losses.add(Loss.of(finding, 0, hints, truncating));
    }

    /** Classifies and records a finding about the records starting at {@code offset}. */
    void found(Loss.Finding finding, long offset) {
        if (offset < corruptFromOffset) {
            losses.add(Loss.of(finding, offset, hints, truncating));
        }
    }

    /** Records that the log is cut at corrupt bytes. That concerns only this replica, not the entire broker. */
    void foundCorruptEnd(long offset, boolean isReplicated) {
        if (isReplicated) {
            found(Loss.Finding.CORRUPT_END);
        }
        corruptFromOffset = offset;
    }

    /** Marks the log as incomplete if the findings require it. Returns whether a new marker file must be flushed. */
    boolean mark(RecoveringLog log) {
        if (losses.stream().noneMatch(Loss::isReportedForReplica) || log.corruption.isEndMissing()) {
            return false;
        }
        log.corruption.addMissingEnd();
        log.context.health().check();
        return log.corruption.isEndMissing();
    }

    /** Whether the broker must report data loss when it registers. Returns true at most once. */
    boolean takeUnreportedLoss() {
        boolean unreported = !isLossReported && losses.stream().anyMatch(Loss::isReportedForBroker);
        isLossReported |= unreported;
        return unreported;
    }
}
