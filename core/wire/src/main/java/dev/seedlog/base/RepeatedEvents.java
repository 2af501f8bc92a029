package dev.seedlog.base;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Rate-limits the logging of events that clients or retries can trigger indefinitely. Each distinct event is logged at
 * most once per minute, and its repeat count is logged later. At most {@link #MAX_LINES} distinct events are logged per
 * minute.
 */
public final class RepeatedEvents {

    /** The limit of different events in a minute. */
    public static final int MAX_LINES = 1_000;
    private static final long PERIOD_NANOS = Nanos.ofSeconds(60);

    private final Consumer<String> log;
    private final Map<String, Integer> repetitions = new LinkedHashMap<>();
    private long periodEndNanos = Long.MIN_VALUE;
    private long omitted;

    /**
     * Starts without events.
     *
     * @param log gets the lines, such as {@code LOG::info}
     */
    public RepeatedEvents(Consumer<String> log) {
        this.log = log;
    }

    /**
     * Adds an event.
     *
     * @param event the text by which repetitions are recognized
     * @param details the end of the line, which may differ between repetitions
     * @return whether it was logged
     */
    public boolean add(long nowNanos, String event, String details) {
        if (nowNanos >= periodEndNanos) {
            endPeriod();
            periodEndNanos = nowNanos + PERIOD_NANOS;
        }
        if (repetitions.containsKey(event)) {
            repetitions.merge(event, 1, Integer::sum);
        } else if (repetitions.size() < MAX_LINES) {
            repetitions.put(event, 0);
            log.accept(event + details);
            return true;
        } else {
            omitted++;
        }
        return false;
    }

    private void endPeriod() {
        repetitions.forEach((event, times) -> {
            if (times > 0) {
                log.accept(event + ": " + times + " more times in the last minute");
            }
        });
        if (omitted > 0) {
            log.accept(omitted + " other events like these in the last minute");
        }
        repetitions.clear();
        omitted = 0;
    }
}
