package dev.seedlog.server.config;

import java.util.List;

/** Internal configs, which DescribeConfigs returns only if they are explicitly set, as in Kafka. */
final class InternalKeys {

    private static final String GROUP_PREFIX = "group.";
    private static final List<String> NAMES = List.of(
            "controller.performance.always.log.threshold.ms", "controller.performance.sample.period.ms",
            "group.consumer.regex.refresh.interval.ms", "group.share.initialize.retry.interval.ms",
            "group.share.persister.class.name", "internal.metadata.delete.delay.millis",
            "internal.metadata.log.segment.bytes", "internal.metadata.max.batch.size.in.bytes",
            "internal.segment.bytes", "log.initial.task.delay.ms", "producer.id.expiration.check.interval.ms",
            "remote.log.index.file.cache.ttl.ms", "remote.log.manager.task.retry.backoff.max.ms",
            "remote.log.manager.task.retry.backoff.ms", "remote.log.manager.task.retry.jitter",
            "seedlog.remote.restored.offsets", "server.max.startup.time.ms",
            "share.coordinator.cold.partition.snapshot.interval.ms",
            "share.coordinator.state.topic.prune.interval.ms", "unclean.leader.election.interval.ms",
            "unstable.api.versions.enable", "unstable.feature.versions.enable",
            "group.share.dlq.manager.class.name", "group.streams.max.warmup.replicas",
            "group.streams.min.task.offset.interval.ms");

    /** Keys of groups, which brokers have with the prefix "group.". */
    private static final List<String> OF_GROUPS = List.of("consumer.assignor.offload.enable",
            "share.assignor.offload.enable", "streams.acceptable.recovery.lag", "streams.assignor.offload.enable",
            "streams.num.warmup.replicas", "streams.task.offset.interval.ms");

    /** Their default means no limit, but tools would show it as a throttle. */
    private static final List<String> THROTTLES = List.of("follower.replication.throttled.rate",
            "leader.replication.throttled.rate", "replica.alter.log.dirs.io.max.bytes.per.second");

    private InternalKeys() {
    }

    static boolean contains(String name) {
        return NAMES.contains(name) || isThrottle(name)
                || OF_GROUPS.contains(name.startsWith(GROUP_PREFIX) ? name.substring(GROUP_PREFIX.length()) : name);
    }

    static boolean isThrottle(String name) {
        return THROTTLES.contains(name);
    }
}
