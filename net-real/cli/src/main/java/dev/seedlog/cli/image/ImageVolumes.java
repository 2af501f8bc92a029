package dev.seedlog.cli.image;

import static dev.seedlog.base.config.BrokerConfigKeys.LOG_DIR;
import static dev.seedlog.base.config.BrokerConfigKeys.LOG_DIRS;
import static dev.seedlog.base.config.BrokerConfigKeys.METADATA_LOG_DIR;
import static dev.seedlog.base.config.BrokerConfigKeys.SEEDLOG_CLUSTER_ID;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses a container's default log directory, and the cluster id for formatting empty directories. */
final class ImageVolumes {

    /** The id of {@code apache/kafka} without {@code CLUSTER_ID}. */
    private static final String DEFAULT_CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
    private static final String DATA = "/var/lib/kafka/data";
    private static final String BITNAMI_DATA = "/bitnami/kafka/data";
    /** The defaults of {@code apache/kafka}, without and with settings. */
    private static final String COMBINED_LOGS = "/tmp/kraft-combined-logs";
    private static final String KAFKA_LOGS = "/tmp/kafka-logs";
    /** In descending precedence. The image's anonymous volume hides {@link #DATA} in a volume at its parent. */
    private static final List<Place> KNOWN = List.of(
            new Place(BITNAMI_DATA, BITNAMI_DATA),
            new Place("/bitnami/kafka", BITNAMI_DATA),
            new Place("/bitnami", BITNAMI_DATA),
            new Place(COMBINED_LOGS, COMBINED_LOGS),
            new Place(KAFKA_LOGS, KAFKA_LOGS),
            new Place(DATA, DATA),
            new Place("/var/lib/kafka", "/var/lib/kafka/kafka-logs"),
            new Place("/tmp", COMBINED_LOGS));

    /** The log directory to use when a volume is mounted at the given mount point. */
    private record Place(String mountPoint, String directory) {
    }

    private final Container container;
    private final ImageSettings settings;
    private final Consumer<String> warn;

    ImageVolumes(Container container, ImageSettings settings, Consumer<String> warn) {
        this.warn = warn;
        this.container = container;
        this.settings = settings;
    }

    void addDefaults(boolean isBitnami) {
        if (!settings.isSet(LOG_DIR)) {
            settings.addDefault(LOG_DIRS, container.path(defaultDirectory()).toString());
        }
        List<Path> identities = Stream.of(LOG_DIRS, LOG_DIR, METADATA_LOG_DIR).map(settings::list).flatMap(List::stream)
                .map(directory -> Path.of(directory, LogFileNames.META_PROPERTIES)).filter(Files::exists).toList();
        // Bitnami's image gives a volume a random id, which it keeps.
        if (identities.stream()
                .allMatch(file -> Container.read(file, "a log directory").contains(DEFAULT_CLUSTER_ID))) {
            settings.addDefault(SEEDLOG_CLUSTER_ID, DEFAULT_CLUSTER_ID);
        }
        identities.stream().findFirst().ifPresent(file -> keepClusterId(file, isBitnami));
        if (identities.isEmpty() && BitnamiVariables.isTrue(container, BitnamiVariables.SKIP_FORMAT)) {
            throw new ConfigException(BitnamiVariables.SKIP_FORMAT + " is set, but no log directory is formatted."
                    + " Mount the node's volume, run 'seedlog format' once, or unset it");
        }
        if (identities.isEmpty() && container.variable("KAFKA_INITIAL_CONTROLLERS").isPresent()) {
            throw new ConfigException("KAFKA_INITIAL_CONTROLLERS would let a controller vote after the loss of its"
                    + " volume. Set KAFKA_CFG_CONTROLLER_QUORUM_VOTERS instead, or unset it and run 'seedlog format"
                    + " --initial-controllers' once");
        }
    }

    /** The id on a volume prevails over another spelling of it, and in Bitnami's image over any other id. */
    private void keepClusterId(Path identity, boolean isBitnami) {
        ConfigEntry given = settings.entry(SEEDLOG_CLUSTER_ID).orElse(null);
        String stored = clusterIdIn(identity);
        if (given == null || stored == null || stored.equals(given.value())) {
            return;
        }
        if (isBitnami || isSameUuid(stored, given.value())) {
            warn.accept("the cluster id " + given.value() + " (" + given.source() + ") is ignored, because " + identity
                    + " has " + stored + "; a node with an empty volume needs that id to join");
            settings.override(new ConfigEntry(given.name(), stored, identity.toString()));
        }
    }

    private static @Nullable String clusterIdIn(Path identity) {
        try {
            return MetaProperties.decode(identity.toString(),
                    Container.read(identity, "a log directory").getBytes(StandardCharsets.UTF_8)).clusterId();
        } catch (CorruptFileException e) {
            // The node reports this when it opens the directory.
            return null;
        }
    }

    /** The last character of a UUID in Base64 has four unused bits, which older Kafkas cleared when they formatted. */
    private static boolean isSameUuid(String one, String other) {
        Base64.Decoder base64 = Base64.getUrlDecoder();
        return Stream.of(one, other).allMatch(id -> id.matches("[\\w-]{22}"))
                && Arrays.equals(base64.decode(one), base64.decode(other));
    }

    /** The known directory that has data, or else the one on a volume of the user. */
    private String defaultDirectory() {
        List<String> mounts = container.mountPoints();
        return Stream.concat(
                KNOWN.stream().map(Place::directory)
                        .filter(each -> Files.exists(container.path(each).resolve(LogFileNames.META_PROPERTIES))),
                KNOWN.stream().filter(each -> mounts.contains(each.mountPoint())).map(Place::directory))
                .findFirst().orElse(DATA);
    }
}
