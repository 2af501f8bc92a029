package dev.seedlog.log.recovery;

import dev.seedlog.log.integrity.CorruptRanges;

/**
 * Classifies records that recovery finds missing, to decide whether data loss must be reported. A replica that fails to
 * report a loss could be elected leader, and its followers would then truncate acknowledged records. A replica that
 * reports every torn write would be passed over in elections for no reason. Recovery therefore checks whether each sign
 * of missing data (a {@code Finding}) can be explained by the way the previous process terminated. The first matching
 * row applies:
 *
 * <table>
 * <caption>Classification of recovery findings</caption>
 * <tr><th>finding</th><th>condition</th><th>result</th></tr>
 * <tr><td>VANISHED</td><td></td><td>UNEXPLAINED</td></tr>
 * <tr><td>any other</td><td>a truncation was pending</td><td>NONE</td></tr>
 * <tr><td>EMPTIED, CORRUPT_END</td><td></td><td>SUSPECTED</td></tr>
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
 * <p>For example, suppose the checkpointed recovery point is 10 and the high watermark is 20. After a power failure, a
 * log end offset of 25 is classified as NONE, 15 as EXPLAINED, and 5 as UNEXPLAINED. After a process crash without a
 * reboot, 15 is also UNEXPLAINED, because the page cache survives such a crash.
 */
enum Loss {
    /** The log has all records that it is known to have committed or flushed. */
    NONE,
    /** Committed records may be gone, but a power failure or a deletion accounts for that. */
    EXPLAINED,
    /** The files differ from what the process left behind, but no checkpoint proves that records were lost. */
    SUSPECTED,
    /** Records are missing that should have survived the crash or shutdown, due to a disk fault or operator action. */
    UNEXPLAINED;

    /** An observation made during recovery that may indicate data loss. */
    enum Finding {
        /** All or part of a flushed segment is unexpectedly missing, or the tail of the log is unreadable. */
        VANISHED,
        /** The log has no segment or no topic id. Only the metadata shows whether it ever had records. */
        EMPTIED,
        /** The log is cut at bytes that no crash can have left, so the records may have been acknowledged. */
        CORRUPT_END,
        /**
         * The flushed records have an offset gap, so the segments before the gap appear to be below the log start
         * offset.
         */
        BELOW_START,
        /** The log ends at an offset, and no valid batch follows. */
        END,
        /** The records starting at a given offset are missing, or are valid but will not be served. */
        MISSING
    }

    /**
     * Classifies a finding according to the table in the class comment.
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
            case EMPTIED, CORRUPT_END -> SUSPECTED;
            case BELOW_START -> hints.startKnown() ? NONE : EXPLAINED;
            case END -> offset >= hints.heldUpTo() ? NONE : ofRecord(offset, hints);
            case MISSING -> ofRecord(offset, hints);
        };
    }

    private static Loss ofRecord(long offset, RecoveryHints hints) {
        if (!hints.hasHostRebooted() || offset < hints.recoveryPoint()) {
            return UNEXPLAINED;
        }
        boolean wasCommitted = offset < hints.highWatermark();
        if (hints.clean()) {
            return wasCommitted ? UNEXPLAINED : SUSPECTED;
        }
        return wasCommitted ? EXPLAINED : NONE;
    }

    /** Whether the broker must report data loss when it registers with the controller. */
    boolean isReportedForBroker() {
        return this == EXPLAINED || this == UNEXPLAINED;
    }

    /** Whether the replica must be reported as {@linkplain CorruptRanges#isEndMissing incomplete}. */
    boolean isReportedForReplica() {
        return this == SUSPECTED || this == UNEXPLAINED;
    }
}
