package dev.seedlog.cli.admin;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigSynonym;
import dev.seedlog.base.config.ListenerKey;
import dev.seedlog.cli.client.Cell;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Table;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The configuration of a topic, group, broker or the cluster, as fetched when the command started. */
final class ResourceConfigs {

    private static final Cell HIDDEN = new Cell("(hidden)", null);

    private final ClientSession session;
    private final ConfigResource resource;
    private final String name;
    private final AdminCall.Target target;
    private final ConfigSource ownSource;
    private final SortedMap<String, ConfigCalls.Described> configs = new TreeMap<>();

    /**
     * Fetches the configurations.
     *
     * @param name the resource in a sentence
     * @param ownSource the source of values that are set on this resource
     */
    ResourceConfigs(ClientSession session, ConfigResource resource, String name, AdminCall.Target target,
            ConfigSource ownSource) {
        this.session = session;
        this.resource = resource;
        this.name = name;
        this.target = target;
        this.ownSource = ownSource;
        session.call("describe the configuration of " + name, ConfigCalls.describe(resource, target))
                .forEach(config -> configs.put(config.name(), config));
    }

    /** The keys that the broker returned. */
    Set<String> keys() {
        return configs.keySet();
    }

    /** The value for a table. */
    @Nullable Object value(String key) {
        ConfigCalls.Described config = configs.get(key);
        if (config == null) {
            return null;
        }
        return config.isSensitive() && config.source() != ConfigSource.DEFAULT ? HIDDEN : config.value();
    }

    /** The source of a value; null if the broker did not return the key. */
    @Nullable ConfigSource source(String key) {
        ConfigCalls.Described config = configs.get(key);
        return config == null ? null : config.source();
    }

    /** Whether the key is set on this resource, so that it can be unset. */
    boolean isSet(String key) {
        return source(key) == ownSource;
    }

    /**
     * Checks keys before they are sent: brokers store an unknown key without an error, because a plugin may use it.
     *
     * @throws CommandFailure for each key that neither the broker nor Seedlog knows for this resource
     */
    void requireKnown(Collection<String> keys) {
        CommandFailure.throwAll(keys.stream().filter(key -> !configs.containsKey(key) && definition(key).isEmpty())
                .map(key -> CommandFailure.usage(name + " has no configuration '" + key + "'" + hint(key))).toList());
    }

    private boolean isOfBrokers() {
        return resource.type() == ConfigResource.BROKER;
    }

    private ConfigDefinition definitions() {
        return switch (resource.type()) {
            case ConfigResource.TOPIC -> ConfigDefinition.TOPIC;
            case ConfigResource.GROUP -> ConfigDefinition.GROUP;
            default -> ConfigDefinition.BROKER;
        };
    }

    private Optional<ConfigKey> definition(String key) {
        return definitions().find(key)
                .or(() -> isOfBrokers() ? ListenerKey.parse(key).map(ListenerKey::key) : Optional.empty());
    }

    /** Brokers have other names for the settings of topics and groups, such as log.retention.ms for retention.ms. */
    private String hint(String key) {
        for (ConfigKey specific : (isOfBrokers() ? ConfigDefinition.TOPIC : definitions()).keys()) {
            for (ConfigSynonym ofBrokers : specific.synonyms()) {
                if (key.equals(isOfBrokers() ? specific.name() : ofBrokers.name())) {
                    return "; did you mean '" + (isOfBrokers() ? ofBrokers.name() : specific.name()) + "'?";
                }
            }
        }
        Set<String> known = new TreeSet<>(configs.keySet());
        definitions().keys().forEach(each -> known.add(each.name()));
        return Spelling.hint(key, known);
    }

    /**
     * Applies changes, all or none.
     *
     * @param changes a null value unsets its key
     * @return the values before and after
     */
    Table alter(Map<String, @Nullable String> changes) {
        session.change("change the configuration of " + name, ConfigCalls.alter(resource, changes, target));
        Table table = new Table("KEY", "OLD VALUE", "NEW VALUE");
        changes.forEach((key, value) -> table.add(key, value(key),
                value != null && isSensitive(key) ? HIDDEN : value));
        return table;
    }

    /** A sentence for each new value that will not have the effect that it suggests. */
    List<String> warningsOn(Map<String, @Nullable String> values) {
        return resource.type() == ConfigResource.GROUP ? new ShareSettingWarnings(session, resource.name()).of(values)
                : List.of();
    }

    /** Brokers treat an unknown key as sensitive, too. */
    private boolean isSensitive(String key) {
        ConfigCalls.Described config = configs.get(key);
        return config != null ? config.isSensitive() : definition(key).map(ConfigKey::sensitive).orElse(true);
    }

    @Override
    public String toString() {
        return name;
    }
}
