package dev.seedlog.cli.image;

import static dev.seedlog.base.config.BrokerConfigKeys.LOG_DIR;
import static dev.seedlog.base.config.BrokerConfigKeys.LOG_DIRS;
import static dev.seedlog.base.config.BrokerConfigKeys.METADATA_LOG_DIR;
import static dev.seedlog.base.config.BrokerConfigKeys.SEEDLOG_CLUSTER_ID;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.log.file.LogFileNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The default log directory of a container, and the cluster id with which empty ones are formatted. */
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

    /** The log directory for a volume at a mount point. */
    private record Place(String mountPoint, String directory) {
    }

    private final Container container;
    private final ImageSettings settings;

    ImageVolumes(Container container, ImageSettings settings) {
        this.container = container;
        this.settings = settings;
    }

    void addDefaults() {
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
        if (identities.isEmpty() && container.variable("KAFKA_INITIAL_CONTROLLERS").isPresent()) {
            throw new ConfigException("KAFKA_INITIAL_CONTROLLERS would let a controller vote after the loss of its"
                    + " volume. Set KAFKA_CFG_CONTROLLER_QUORUM_VOTERS instead, or unset it and run 'seedlog format"
                    + " --initial-controllers' once");
        }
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
