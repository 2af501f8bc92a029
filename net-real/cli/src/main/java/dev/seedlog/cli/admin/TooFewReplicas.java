package dev.seedlog.cli.admin;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.MetadataResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds the topics that have fewer replicas than a new topic would get, such as those from before a cluster grew. */
final class TooFewReplicas {

    private static final String KEY = BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR.name();
    private static final int MAX_NAMES = 10;

    private TooFewReplicas() {
    }

    /**
     * A sentence that names such topics. Empty if there are none, or if the user may not read the default.
     *
     * @param live the brokers that respond
     */
    static Optional<String> warning(ClientSession session, MetadataResponse metadata, List<ClusterCalls.Broker> live,
            Duration maxWait, boolean listsAll) {
        int factor = live.isEmpty() ? 1 : defaultFactor(session, live.getFirst(), maxWait);
        List<String> topics = metadata.topics().stream()
                .filter(topic -> topic.partitions().stream().anyMatch(each -> each.replicaNodes().size() < factor))
                .map(topic -> requireNonNull(topic.name())).sorted().toList();
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        int shown = listsAll ? topics.size() : Math.min(topics.size(), MAX_NAMES);
        return Optional.of("These topics have fewer than the default of " + factor + " replicas: "
                + String.join(", ", topics.subList(0, shown))
                + (shown < topics.size() ? " and " + (topics.size() - shown) + " more (--all lists all)" : "")
                + ". Add replicas with 'seedlog topic set-replication-factor TOPIC " + factor + " --execute'.");
    }

    private static int defaultFactor(ClientSession session, ClusterCalls.Broker broker, Duration maxWait) {
        Pending<List<ConfigCalls.Described>> configs = session.start("read " + KEY, ConfigCalls.describe(
                ConfigResource.broker(broker.id()), List.of(KEY), new AdminCall.BrokerAt(broker.address())), maxWait);
        return configs.error() != ErrorCode.NONE ? 1
                : configs.get().stream().map(config -> String.valueOf(config.value()).trim())
                        .filter(value -> value.matches("[0-9]{1,5}")).mapToInt(Integer::parseInt).findFirst().orElse(1);
    }
}
