package dev.seedlog.base.config.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rejects configurations that name a Kafka tiered storage plugin. For Aiven's S3 plugin, the error message lists the
 * equivalent Seedlog settings.
 */
final class TieredStoragePlugins {

    /** The prefix of a plugin's own settings. Their values can be secrets. */
    static final String SETTINGS_PREFIX = "rsm.config.";

    private static final List<ConfigKey> KEYS = Stream.of("remote.log.storage.manager.class.name",
            "remote.log.storage.manager.class.path", "remote.log.metadata.manager.class.name",
            "remote.log.metadata.manager.class.path").map(ConfigDefinition.BROKER::key).toList();

    private TieredStoragePlugins() {
    }

    /**
     * Rejects each setting that names a plugin.
     *
     * @throws ConfigException with the lines to write instead
     */
    static void reject(Config config) {
        List<String> named = KEYS.stream().flatMap(key -> config.entry(key)
                .filter(entry -> !entry.value().isBlank() && !key.isDefault(entry.value())).stream())
                .map(entry -> entry.name() + " (" + entry.source() + ")").toList();
        if (!named.isEmpty()) {
            boolean hasStore = config.getNonEmptyString(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_URL) != null;
            throw new ConfigException("Storage plugins are not loaded; tiering is built in. Records that Kafka has"
                    + " tiered are not read. Remove " + String.join(", ", named)
                    + (hasStore ? "" : ", and set: " + String.join(" ", replacement(config))));
        }
    }

    /** A value of the plugin is only shown if it is a valid address or region, which contains no secret. */
    private static List<String> replacement(Config config) {
        List<String> lines = new ArrayList<>();
        String prefix = setting(config, "key.prefix").orElse("");
        lines.add(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_URL + "=" + setting(config, "storage.s3.bucket.name")
                .flatMap(bucket -> ObjectStoreAddresses.url("s3://" + bucket + "/" + prefix))
                .orElse("s3://BUCKET/PREFIX"));
        setting(config, "storage.s3.region").map(region -> ObjectStoreAddresses.isRegion(region) ? region : "REGION")
                .ifPresent(region -> lines.add(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_REGION + "=" + region));
        setting(config, "storage.s3.endpoint.url")
                .map(endpoint -> ObjectStoreAddresses.isEndpoint(endpoint) ? endpoint : "https://HOST:PORT")
                .ifPresent(endpoint -> lines.add(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ENDPOINT + "=" + endpoint));
        if (setting(config, "storage.aws.access.key.id").isPresent()) {
            lines.add(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ACCESS_KEY_ID + "=KEY");
            lines.add(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_SECRET_ACCESS_KEY + "=SECRET");
        }
        return lines;
    }

    private static Optional<String> setting(Config config, String name) {
        return config.unknownEntry(SETTINGS_PREFIX + name).map(entry -> entry.value().strip())
                .filter(value -> !value.isEmpty());
    }
}
