package dev.seedlog.group;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.MetadataView;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolves group settings from the current broker configuration and any per-group overrides (KIP-848). */
public final class DynamicGroupConfig {

    private final MetadataView metadata;
    private final Function<ConfigsImage, Config> broker;

    /** {@code broker} returns the effective configuration of this broker. */
    public DynamicGroupConfig(MetadataView metadata, Function<ConfigsImage, Config> broker) {
        this.metadata = metadata;
        this.broker = broker;
    }

    public Config broker() {
        return broker.apply(metadata.image().configs());
    }

    /** The value for a group. Its own value is kept within the broker's limits, which may have changed since. */
    public int of(String groupId, GroupConfigKey key) {
        Config config = broker();
        String own = ownText(groupId, key);
        if (own == null) {
            return config.getInt(key.ofBroker());
        }
        int value = (Integer) key.ofGroup().parse(own);
        int atLeastMin = key.min() == null ? value : Math.max(value, config.getInt(key.min()));
        return key.max() == null ? atLeastMin : Math.min(atLeastMin, config.getInt(key.max()));
    }

    /** The value for a group, of a key that has any type and no limits. */
    public Object valueOf(String groupId, GroupConfigKey key) {
        String own = ownText(groupId, key);
        return requireNonNull(own == null ? broker().value(key.ofBroker()) : key.ofGroup().parse(own));
    }

    private @Nullable String ownText(String groupId, GroupConfigKey key) {
        return metadata.image().configs().value(ConfigResource.group(groupId),
                key.ofGroup().name());
    }

    /** Whether a type of groups is switched on, by its feature and by {@code group.coordinator.rebalance.protocols}. */
    public boolean isEnabled(String typeName, String feature) {
        return metadata.image().features().level(feature) > 0
                && broker().getList(BrokerConfigKeys.GROUP_COORDINATOR_REBALANCE_PROTOCOLS).contains(typeName);
    }
}
