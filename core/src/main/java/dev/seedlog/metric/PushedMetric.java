package dev.seedlog.metric;

import java.util.List;

/**
 * A metric that a client has pushed to this node (KIP-714).
 *
 * @param name the name, using only characters that Prometheus allows
 * @param labels alternating keys and values; the keys are unique and valid in Prometheus
 * @param isCounter whether the value only grows
 * @param value the value
 */
public record PushedMetric(String name, List<String> labels, boolean isCounter, double value) {
}
