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
    /** Those in /tmp are the defaults of {@code apache/kafka}, without and with settings. */
    private static final List<String> KNOWN =
            List.of(BITNAMI_DATA, "/tmp/kraft-combined-logs", "/tmp/kafka-logs", DATA);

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
                KNOWN.stream().filter(each -> Files.exists(container.path(each).resolve(LogFileNames.META_PROPERTIES))),
                KNOWN.stream().filter(each -> mounts.contains(each) || each.equals(BITNAMI_DATA)
                        && (mounts.contains("/bitnami") || mounts.contains("/bitnami/kafka"))))
                .findFirst().orElse(DATA);
    }
}
