package dev.seedlog.server.admission;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Per-listener connection count limits.
 *
 * @param maxConnections {@code listener.name.NAME.max.connections} by the name of the listener
 * @param protectedListener the listener that may exceed {@code max.connections} of the node; see {@link
 *     dev.seedlog.base.config.node.NodeConfig#protectedListener()}
 */
public record ListenerLimits(Map<String, Integer> maxConnections, @Nullable String protectedListener) {

    /** No limits. */
    public static final ListenerLimits NONE = new ListenerLimits(Collections.emptyMap(), null);

    /** Copies the map. */
    public ListenerLimits {
        maxConnections = Collections.unmodifiableMap(new LinkedHashMap<>(maxConnections));
    }

    /** The most connections of a listener. */
    public int of(String listener) {
        return maxConnections.getOrDefault(listener, Integer.MAX_VALUE);
    }

    /** Whether a listener may exceed the limit of the node. */
    public boolean isProtected(String listener) {
        return listener.equals(protectedListener);
    }
}
