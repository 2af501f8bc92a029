package dev.seedlog.group;

/**
 * The configuration of group coordinators.
 *
 * @param minSessionTimeoutMs {@code group.min.session.timeout.ms}
 * @param maxSessionTimeoutMs {@code group.max.session.timeout.ms}
 * @param initialRebalanceDelayMs {@code group.initial.rebalance.delay.ms}
 * @param maxSize {@code group.max.size}
 * @param offsetMetadataMaxBytes {@code offset.metadata.max.bytes}
 * @param offsetsRetentionMs {@code offsets.retention.minutes} in milliseconds
 * @param extendsOffsetsRetention whether {@code offsets.retention.minutes} is unset, so that an idle offset stays for
 *     its topic's retention time in addition
 * @param offsetsRetentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
 */
public record GroupConfig(int minSessionTimeoutMs, int maxSessionTimeoutMs, int initialRebalanceDelayMs, int maxSize,
        int offsetMetadataMaxBytes, long offsetsRetentionMs, boolean extendsOffsetsRetention,
        long offsetsRetentionCheckIntervalMs) {
}
