package dev.seedlog.logging;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Suppresses and counts duplicate log lines for one minute, so that a recurring error cannot fill the disk. */
final class RepeatedLines {

    private static final long INTERVAL_MILLIS = 60_000;
    private static final int MAX_KNOWN = 200;

    private static final class Line {
        private long printedMillis;
        private int suppressed;
    }

    private final Map<String, Line> known = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Line> eldest) {
            return size() > MAX_KNOWN;
        }
    };

    /**
     * Returns the line to print.
     *
     * @param message the line
     * @return the line with the number of suppressed ones, or null to suppress it
     */
    synchronized @Nullable String admit(String message, long nowMillis) {
        Line line = known.get(message);
        if (line == null) {
            line = new Line();
            known.put(message, line);
        } else if (Math.abs(nowMillis - line.printedMillis) < INTERVAL_MILLIS) {
            line.suppressed++;
            return null;
        }
        line.printedMillis = nowMillis;
        int before = line.suppressed;
        line.suppressed = 0;
        return before == 0 ? message : message + " (and " + before + " times more since it was last logged)";
    }
}
