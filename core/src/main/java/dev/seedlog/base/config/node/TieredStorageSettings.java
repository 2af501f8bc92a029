package dev.seedlog.base.config.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.LocalRetentionLimits;
import java.util.List;
import java.util.Optional;

/** Reads and validates a node's tiered storage settings (KIP-405). */
public final class TieredStorageSettings {

    private static final ConfigKey ENABLE = BrokerConfigKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE;
    private static final ConfigKey URL = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_URL;
    private static final ConfigKey ENDPOINT = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ENDPOINT;
    private static final ConfigKey REGION = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_REGION;
    private static final ConfigKey KEY_ID = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ACCESS_KEY_ID;
    private static final ConfigKey SECRET = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_SECRET_ACCESS_KEY;
    private static final String URL_FORMS = "s3://BUCKET, s3://BUCKET/PREFIX or the absolute path of a directory";
    private static final String CREDENTIALS = "; credentials belong in " + KEY_ID + " and " + SECRET;

    private TieredStorageSettings() {
    }

    /**
     * The object store that {@code seedlog.remote.storage.*} names, whether or not tiered storage is on.
     *
     * @throws ConfigException without the value, which may contain a secret
     */
    public static Optional<ObjectStoreConfig> objectStore(Config config) {
        String endpoint = config.getRequiredString(ENDPOINT);
        if (!endpoint.isEmpty() && !ObjectStoreAddresses.isEndpoint(endpoint)) {
            throw config.invalidHidden(ENDPOINT, "it must have the form https://HOST:PORT, without a user or a query"
                    + CREDENTIALS);
        }
        String region = config.getRequiredString(REGION);
        if (!region.isEmpty() && !ObjectStoreAddresses.isRegion(region)) {
            throw config.invalidHidden(REGION, "it must be a name like eu-west-1");
        }
        String keyId = config.getRequiredString(KEY_ID);
        String secret = config.getNonEmptyString(SECRET);
        if (keyId.isEmpty() != (secret == null)) {
            throw config.invalidHidden(secret == null ? KEY_ID : SECRET, "it needs "
                    + (secret == null ? SECRET : KEY_ID));
        }
        return Optional.ofNullable(config.getNonEmptyString(URL)).map(text -> new ObjectStoreConfig(url(config, text),
                endpoint, region, keyId, secret == null ? "" : secret,
                config.getInt(BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_TIMEOUT_MS)));
    }

    private static String url(Config config, String text) {
        return ObjectStoreAddresses.url(text).orElseThrow(() -> config.invalidHidden(URL, "it must be " + URL_FORMS
                + ", without a user, a port, a query, '%', or the segments '.' and '..'; a prefix has only letters,"
                + " digits and / . _ - = +" + CREDENTIALS));
    }

    /** Turns tiered storage on if an object store is named, unless it is turned off explicitly. */
    static Config withImpliedEnable(Config config) {
        return config.isSet(ENABLE) || config.getNonEmptyString(URL) == null ? config
                : config.with(List.of(new ConfigEntry(ENABLE.name(), "true", "implied by " + URL)));
    }

    /**
     * Checks the settings. A node that is only a controller needs no object store, because it only validates topics.
     *
     * @throws ConfigException with the settings to write
     */
    static void check(NodeConfig node) {
        Config config = node.config();
        boolean hasStore = objectStore(config).isPresent();
        if (!node.hasTieredStorage()) {
            return;
        }
        TieredStoragePlugins.reject(config);
        if (!hasStore && node.has(ProcessRole.BROKER)) {
            throw config.invalid(ENABLE, "a broker needs an object store; set " + URL + " to " + URL_FORMS);
        }
        LocalRetentionLimits.checkDefaults(node.topicDefaults());
    }

    /** The warning for an object store that is not used. */
    static Optional<String> warning(Config config) {
        return config.entry(URL).filter(entry -> !entry.value().isBlank() && !config.getBoolean(ENABLE))
                .map(entry -> URL + " (" + entry.source() + ") has no effect: " + ENABLE + " is false");
    }
}
