package dev.seedlog.cli.tier;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.base.config.node.TieredStorageSettings;
import dev.seedlog.cli.ConfigProviders;
import dev.seedlog.cli.PropertiesFile;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command line arguments for an object store's location and connection settings. No argument accepts a secret. */
final class StoreOptions {

    private static final String KEY_PREFIX = "seedlog.remote.storage.";
    private static final ConfigKey URL = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_URL;
    /** A person waits for the command, so its default is shorter than that of a node. */
    private static final String TIMEOUT_MS = "15000";
    private static final int ORDER = 50;

    @Parameters(index = "0", paramLabel = "LOCATION", description = "The cluster's " + KEY_PREFIX + "url:"
            + " s3://BUCKET/PREFIX or a directory. Or the properties file of a node that has this setting.")
    @LateInit
    private String location;

    @Option(names = "--endpoint", order = ORDER, paramLabel = "URL",
            description = "The endpoint of an S3-compatible object store other than Amazon S3.")
    private @Nullable String endpoint;

    @Option(names = "--region", order = ORDER + 1, paramLabel = "REGION", description = "The region of the bucket.")
    private @Nullable String region;

    @Option(names = "--node-config", order = ORDER + 2, paramLabel = "FILE", description = "A node's properties with"
            + " the endpoint, region and access key. Default: the AWS SDK's sources, such as AWS_ACCESS_KEY_ID.")
    private @Nullable Path nodeFile;

    /**
     * The object store configuration for the LOCATION argument.
     *
     * @throws CommandFailure if the arguments are invalid
     */
    ObjectStoreConfig resolve(Map<String, String> environment) {
        return resolve(location, "LOCATION", environment);
    }

    /**
     * The object store configuration for any location, using the same connection options.
     *
     * @param source names the location in errors
     */
    ObjectStoreConfig resolve(String text, String source, Map<String, String> environment) {
        try {
            List<ConfigEntry> entries = new ArrayList<>();
            add(entries, BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_TIMEOUT_MS, TIMEOUT_MS, "default");
            if (nodeFile != null) {
                entries.addAll(read(nodeFile, environment));
            }
            if (text.contains("://")) {
                add(entries, URL, text, source);
            } else if (Files.isRegularFile(Path.of(text))) {
                // The location of --node-config must not stand in for a missing one.
                add(entries, URL, "", source);
                entries.addAll(read(Path.of(text), environment));
            } else {
                String directory = Platform.withSlashes(Path.of(text).toAbsolutePath().normalize());
                add(entries, URL, directory.startsWith("/") ? directory : "/" + directory, source);
            }
            add(entries, BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ENDPOINT, endpoint, "--endpoint");
            add(entries, BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_REGION, region, "--region");
            return TieredStorageSettings.objectStore(Config.of(entries))
                    .orElseThrow(() -> new ConfigException("the file " + text + " does not set " + URL));
        } catch (ConfigException e) {
            throw new CommandFailure(CommandFailure.Kind.USAGE, e.problems());
        }
    }

    private static void add(List<ConfigEntry> entries, ConfigKey key, @Nullable String value, String source) {
        if (value != null) {
            entries.add(new ConfigEntry(key.name(), value, source));
        }
    }

    private static List<ConfigEntry> read(Path file, Map<String, String> environment) {
        try {
            // The other settings may refer to files and variables that only the node has.
            return ConfigProviders.resolve(PropertiesFile.read(file).stream()
                    .filter(entry -> entry.name().startsWith(KEY_PREFIX) || entry.name().startsWith("config.providers"))
                    .toList(), environment);
        } catch (IOException e) {
            throw new ConfigException("cannot read " + file + ": " + CommandFailure.reason(e));
        }
    }
}
