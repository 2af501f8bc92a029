package dev.seedlog.histories;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A violation that the simulator detected directly, such as corrupt bytes. It cannot be derived from the client
 * operations, so the checkers report it unchanged.
 *
 * @param anomaly a short name
 * @param what a description in one sentence
 * @param about the affected resource names, keyed by resource type, such as {@code partition} and {@code group}
 * @param offset the first affected offset, or {@link Finding#NO_OFFSET}
 */
public record Seen(String anomaly, String what, Map<String, String> about, long offset) implements OpValue {

    /** Copies the names. */
    public Seen {
        about = Collections.unmodifiableMap(new TreeMap<>(about));
    }

    /** A violation that names nothing. */
    public Seen(String anomaly, String what) {
        this(anomaly, what, Map.of(), Finding.NO_OFFSET);
    }
}
