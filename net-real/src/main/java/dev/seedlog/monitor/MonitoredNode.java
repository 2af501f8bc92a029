package dev.seedlog.monitor;

import dev.seedlog.metric.MetricReport;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provides a node's metrics and health status to monitoring systems. May be called from any thread except the node's
 * event loop threads.
 */
public interface MonitoredNode {

    /** The metrics of the node; null if an event loop does not respond within the time. */
    @Nullable MetricReport report(long timeoutMs);

    /**
     * The reason why the node is not ready. Empty if the node serves and has caught up: a broker with its ISRs, a
     * controller with the metadata log.
     */
    Optional<String> whyNotReady(long timeoutMs);

    /** Whether no event loop has stood still for this long. */
    boolean isAlive(long longestTurnMs);
}
