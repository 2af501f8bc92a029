package dev.seedlog.histories;

/**
 * A summary of all violations of one kind in one partition.
 *
 * @param subject the partition, such as {@code orders-0}; empty if several partitions are affected
 * @param earliest the first violation
 * @param count the number of violations
 * @param lowestOffset the lowest affected offset, or {@link #NO_OFFSET}
 * @param highestOffset the highest affected offset, or {@link #NO_OFFSET}
 */
public record Finding(String subject, HistoryViolation earliest, int count, long lowestOffset, long highestOffset) {

    /** No single offsets are affected. */
    public static final long NO_OFFSET = -1;

    /** The kind of the violations. */
    public String anomaly() {
        return earliest.anomaly();
    }

    /** A description in one line. */
    public String text() {
        String all = subject.isEmpty() ? null : switch (anomaly()) {
            case "lost-write" -> "lost " + counted("acknowledged record");
            case "hole" -> "lost " + counted("record") + " but kept later records";
            case "duplicate" -> "has " + counted("record") + " twice";
            case "inconsistent-offsets" -> "showed a second record at an offset " + counted("time");
            case "offset-out-of-range" -> "rejected a valid position " + counted("time");
            case "nonmonotonic-latest" -> "returned a lower end offset than before " + counted("time");
            case "G1a" -> "showed " + counted("record") + " that it had rejected";
            default -> null;
        };
        if (all == null) {
            return (subject.isEmpty() ? "" : subject + ": ") + earliest.what()
                    + (count == 1 ? "" : " (the first of " + count + ")");
        }
        return subject + " " + all + offsets() + (count == 1 ? ": " : "; the first: ") + earliest.what();
    }

    private String counted(String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private String offsets() {
        return lowestOffset == highestOffset ? "" : ", offsets " + lowestOffset + " to " + highestOffset;
    }
}
