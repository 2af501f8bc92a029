package dev.seedlog.server.telemetry;

import java.util.List;

/**
 * The metrics that a client pushes, and how often.
 *
 * @param id a checksum that changes when the subscription changes
 * @param metrics metric name prefixes; {@code *} for all metrics, empty for none
 * @param intervalMs the time between two pushes
 */
record ClientSubscription(int id, List<String> metrics, int intervalMs) {
}
