package dev.seedlog.controller.balance;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.ReplicaChange;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sets and removes the replication throttles (KIP-73) for the balancer's reassignments. The leader throttle applies to
 * the old replicas, and the follower throttle applies to the new replicas.
 *
 * <p>The metadata records which rates and which throttled replica entries the balancer has set, and the balancer
 * changes or removes only these. A rate set by an operator takes precedence, and also applies to the balancer's
 * reassignments.
 */
final class Throttles {
    /**
     * A longer list would not fit in a record. The balancer then adds no entries, so those replicas are not throttled.
     */
    private static final int MAX_LIST_LENGTH = 32_000;
    private static final String ALL_REPLICAS = "*";

    private final ConfigsImage configs;
    private final List<MetadataRecord> records;
    private final Map<BalancerImage.Setting, Set<String>> wanted = new TreeMap<>();
    private BalancerImage state;

    private Throttles(ConfigsImage configs, BalancerImage state, List<MetadataRecord> records) {
        this.configs = configs;
        this.state = state;
        this.records = records;
    }

    /**
     * Adds the records that set and remove throttles.
     *
     * @param state contains the reassignments that will be running after this decision
     * @return the state with the new ownership
     */
    static BalancerImage update(MetadataImage image, BalancerImage state, long bytesPerSecond,
            List<MetadataRecord> records) {
        Throttles throttles = new Throttles(image.configs(), state, records);
        Map<BalancerImage.Setting, String> owned = state.throttles();
        owned.keySet().forEach(setting -> throttles.wanted.put(setting, new TreeSet<>()));
        state.moves().forEach((id, move) -> throttles.want(requireNonNull(image.topics().topic(id.topicId())).name(),
                id.partitionId(), move, String.valueOf(bytesPerSecond)));
        throttles.wanted.forEach((setting, values) -> {
            if (setting.resource().type() == ConfigResource.TOPIC) {
                throttles.updateList(setting, items(owned.get(setting)), values);
            } else {
                throttles.updateRate(setting, owned.get(setting), values.stream().findAny().orElse(null));
            }
        });
        return throttles.state;
    }

    private void want(String topic, int partition, ReplicaChange move, String rate) {
        for (int broker : move.added().isEmpty() ? List.<Integer>of() : move.from()) {
            want(ConfigResource.topic(topic), TopicConfigKeys.LEADER_REPLICATION_THROTTLED_REPLICAS,
                    partition + ":" + broker);
            want(ConfigResource.broker(broker), BrokerConfigKeys.LEADER_REPLICATION_THROTTLED_RATE, rate);
        }
        for (int broker : move.added()) {
            want(ConfigResource.topic(topic), TopicConfigKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS,
                    partition + ":" + broker);
            want(ConfigResource.broker(broker), BrokerConfigKeys.FOLLOWER_REPLICATION_THROTTLED_RATE, rate);
        }
    }

    private void want(ConfigResource resource, ConfigKey key, String value) {
        wanted.computeIfAbsent(new BalancerImage.Setting(resource, key.name()), any -> new TreeSet<>()).add(value);
    }

    private void updateList(BalancerImage.Setting setting, Set<String> owned, Set<String> needed) {
        Set<String> present = items(configs.value(setting.resource(), setting.key()));
        Set<String> next = new LinkedHashSet<>(present);
        next.removeAll(owned);
        needed.removeAll(next);
        if (next.contains(ALL_REPLICAS)
                || String.join(",", next).length() + String.join(",", needed).length() > MAX_LIST_LENGTH) {
            needed.clear();
        }
        next.addAll(needed);
        if (!next.equals(present)) {
            records.add(setting.toRecord(list(next)));
        }
        state = state.withThrottle(setting, list(needed));
    }

    private void updateRate(BalancerImage.Setting setting, @Nullable String owned, @Nullable String needed) {
        String present = configs.value(setting.resource(), setting.key());
        boolean isForeign = present != null && !present.equals(owned);
        String next = isForeign || configs.value(ConfigResource.ALL_BROKERS, setting.key()) != null ? null : needed;
        if (!isForeign && !Objects.equals(present, next)) {
            records.add(setting.toRecord(next));
        }
        state = state.withThrottle(setting, next);
    }

    private static Set<String> items(@Nullable String list) {
        return Arrays.stream(requireNonNullElse(list, "").split(",", -1)).map(String::trim)
                .filter(item -> !item.isEmpty()).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static @Nullable String list(Set<String> items) {
        return items.isEmpty() ? null : String.join(",", items);
    }
}
