package dev.seedlog.log.recovery;

import dev.seedlog.log.DamagedRanges;

/**
 * Recovery's verdict on records that it does not find. A replica that hides a loss may be elected, and its followers
 * then truncate acknowledged records. A replica that reports each torn write is needlessly passed over in elections. So
 * recovery asks whether the end of the last process explains the finding. The first row that applies decides:
 *
 * <table>
 * <caption>The verdict on a finding</caption>
 * <tr><th>finding</th><th>condition</th><th>verdict</th></tr>
 * <tr><td>VANISHED</td><td></td><td>UNEXPLAINED</td></tr>
 * <tr><td>any other</td><td>a truncation was pending</td><td>NONE</td></tr>
 * <tr><td>EMPTIED</td><td></td><td>SUSPECTED</td></tr>
 * <tr><td>BELOW_START</td><td>the log start is known</td><td>NONE</td></tr>
 * <tr><td>BELOW_START</td><td>otherwise</td><td>EXPLAINED</td></tr>
 * <tr><td>END</td><td>no checkpoint has a later offset</td><td>NONE</td></tr>
 * <tr><td>END, MISSING</td><td>no reboot, or the record was flushed</td><td>UNEXPLAINED</td></tr>
 * <tr><td>END, MISSING</td><td>a clean shutdown, and the record was committed</td><td>UNEXPLAINED</td></tr>
 * <tr><td>MISSING</td><td>a clean shutdown</td><td>SUSPECTED</td></tr>
 * <tr><td>END, MISSING</td><td>a power failure, and the record was committed</td><td>EXPLAINED</td></tr>
 * <tr><td>MISSING</td><td>a power failure</td><td>NONE</td></tr>
 * </table>
 *
 * <p>For example, the checkpoints have the recovery point 10 and the high watermark 20. After a power failure, an end
 * at 25 is no loss, one at 15 is explained, and one at 5 is not. A kill leaves the page cache intact, so it does not
 * explain the end at 15 either.
 */
enum Loss {
    /** The log has all records that it is known to have committed or flushed. */
    NONE,
    /** Committed records may be gone, but a power failure or a deletion accounts for that. */
    EXPLAINED,
    /** The files are not as the process has left them, but no checkpoint proves that records are gone. */
    SUSPECTED,
    /** Records are gone that no crash can take. The disk or an operator has removed them. */
    UNEXPLAINED;

    /** An observation of recovery. */
    enum Finding {
        /** A flushed segment, or a part of one, is gone, and nothing has deleted it. Or the end is unreadable. */
        VANISHED,
        /** The log has no segment or no topic id. Only the metadata shows whether it ever had records. */
        EMPTIED,
        /** Segments precede a gap among flushed records, so they seem to be below the log start. */
        BELOW_START,
        /** The log ends at an offset, and no valid batch follows. */
        END,
        /** The files show that records from an offset on are missing, or valid but not served. */
        MISSING
    }

    /**
     * Looks a finding up in the table.
     *
     * @param offset for END and MISSING, the first record that the log does not serve
     * @param wasTruncating whether a truncation was pending when the process died
     */
    static Loss of(Finding finding, long offset, RecoveryHints hints, boolean wasTruncating) {
        if (wasTruncating && finding != Finding.VANISHED) {
            return NONE;
        }
        return switch (finding) {
            case VANISHED -> UNEXPLAINED;
            case EMPTIED -> SUSPECTED;
            case BELOW_START -> hints.startKnown() ? NONE : EXPLAINED;
            case END -> offset >= hints.heldUpTo() ? NONE : ofRecord(offset, hints);
            case MISSING -> ofRecord(offset, hints);
        };
    }

    private static Loss ofRecord(long offset, RecoveryHints hints) {
        if (!hints.machineWasBooted() || offset < hints.recoveryPoint()) {
            return UNEXPLAINED;
        }
        boolean wasCommitted = offset < hints.highWatermark();
        if (hints.clean()) {
            return wasCommitted ? UNEXPLAINED : SUSPECTED;
        }
        return wasCommitted ? EXPLAINED : NONE;
    }

    /** Whether the broker must register as one that lost data. */
    boolean isReportedForBroker() {
        return this == EXPLAINED || this == UNEXPLAINED;
    }

    /** Whether the replica must be reported as {@linkplain DamagedRanges#isEndMissing incomplete}. */
    boolean isReportedForReplica() {
        return this == SUSPECTED || this == UNEXPLAINED;
    }
}
