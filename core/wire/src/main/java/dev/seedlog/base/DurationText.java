package dev.seedlog.base;

/** Formats durations for logs and command output. */
public final class DurationText {

    private static final long MS_PER_SECOND = 1_000;
    private static final long SIXTY = 60;
    private static final long HOURS_PER_DAY = 24;

    private DurationText() {
    }

    /** Formats milliseconds as in {@code 40 s}, {@code 16 h 5 min} or {@code 30 d 2 h}, rounded down. */
    public static String describe(long millis) {
        long seconds = Math.max(0, millis) / MS_PER_SECOND;
        long minutes = seconds / SIXTY;
        long hours = minutes / SIXTY;
        if (hours >= 2 * HOURS_PER_DAY) {
            return hours / HOURS_PER_DAY + " d " + hours % HOURS_PER_DAY + " h";
        } else if (hours > 0) {
            return hours + " h " + minutes % SIXTY + " min";
        }
        return minutes > 0 ? minutes + " min" : seconds + " s";
    }
}
