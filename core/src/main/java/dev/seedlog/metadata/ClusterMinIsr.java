package dev.seedlog.metadata;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.wire.metadata.ConfigRecord;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide {@code min.insync.replicas} in the metadata, and where the value came from.
 *
 * <p>With eligible leader replicas, all nodes must use the same value (KIP-966), so Kafka stores a cluster-wide value
 * even if the user has set none. Seedlog stores the same value, because Kafka reads it, and records the value's origin
 * as dynamic configuration of the nonexistent broker -3. Kafka and older releases keep that entry without acting on it.
 *
 * <p>The entry repeats the value, as in {@code v1:files:2}. If a controller that does not know the entry changes the
 * value, the two no longer match, and the origin is {@link Origin#UNKNOWN}.
 *
 * @param value the stored value; null if there is none, which is possible only without eligible leader replicas
 */
public record ClusterMinIsr(Origin origin, @Nullable String value) {

    /** The configuration key, which is the same for topics and brokers. */
    public static final String KEY = BrokerConfigKeys.MIN_INSYNC_REPLICAS.name();
    /** The resource that has the origin. */
    public static final ConfigResource RESOURCE = ConfigResource.broker(-3);

    private static final String ORIGIN_KEY = "seedlog.min.isr.origin";
    private static final String KAFKA_DEFAULT = "1";

    /** Who chose the stored value. */
    public enum Origin {
        /** Nobody: the value only stands in for {@link MinIsr#UNSET}. */
        UNSET,
        /** The controllers' configuration files. */
        FILES,
        /** An operator, through the admin API. */
        OPERATOR,
        /** Kafka or an older release stored the value, which therefore counts as an operator's. */
        UNKNOWN
    }

    public static ClusterMinIsr of(ConfigsImage configs) {
        String value = configs.value(ConfigResource.ALL_BROKERS, KEY);
        String entry = configs.value(RESOURCE, ORIGIN_KEY);
        for (Origin origin : Origin.values()) {
            ClusterMinIsr candidate = new ClusterMinIsr(origin, value);
            if (entry != null && entry.equals(candidate.entry())) {
                return candidate;
            }
        }
        return new ClusterMinIsr(Origin.UNKNOWN, value);
    }

    /** What to store for the setting in the controllers' configuration files. */
    public static ClusterMinIsr ofFiles(MinIsr setting) {
        return switch (setting) {
            case MinIsr.Configured(int value) -> new ClusterMinIsr(Origin.FILES, Integer.toString(value));
            case MinIsr.Unset() -> new ClusterMinIsr(Origin.UNSET, KAFKA_DEFAULT);
        };
    }

    public boolean isUnset() {
        return origin == Origin.UNSET;
    }

    /** Whether the value changes with the controllers' configuration files. */
    public boolean followsFiles() {
        return origin == Origin.UNSET || origin == Origin.FILES;
    }

    /** Whether the value may be the default that Kafka or an older release stored when it created the cluster. */
    public boolean mayBeInheritedDefault() {
        return origin == Origin.UNKNOWN && KAFKA_DEFAULT.equals(value);
    }

    /** The records that store the value and its origin. They must be in one batch. */
    public List<MetadataRecord> toRecords() {
        return List.of(setting(ConfigResource.ALL_BROKERS, KEY, value), setting(RESOURCE, ORIGIN_KEY, entry()));
    }

    @Override
    public String toString() {
        return switch (origin) {
            case UNSET -> "unset";
            case FILES -> value + " (from the controllers' configuration files)";
            case OPERATOR, UNKNOWN -> value == null ? "unset" : value;
        };
    }

    private @Nullable String entry() {
        return value == null ? null : PrivateEntryFormat.encode(origin.name().toLowerCase(Locale.ROOT) + ":" + value);
    }

    private static MetadataRecord setting(ConfigResource resource, String key, @Nullable String value) {
        return MetadataRecord.of(ConfigRecord.builder().resourceType(resource.type()).resourceName(resource.name())
                .name(key).value(value).build());
    }
}
