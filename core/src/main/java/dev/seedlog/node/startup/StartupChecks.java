package dev.seedlog.node.startup;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.directory.OldFormatSearch;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataReplayException;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.quorum.storage.StoredMetadata;
import dev.seedlog.record.OldMessages;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.metadata.MetadataRecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether this node can start on data written by Apache Kafka or another Seedlog release, looking for blockers
 * such as unsupported feature levels or old message formats. No files are modified, so the previous software can still
 * use the directories. Each problem is reported as a message that includes the fix.
 */
public final class StartupChecks {

    private static final Logger LOG = LoggerFactory.getLogger(StartupChecks.class);
    private static final String KAFKA_TIER_TOPIC = "__remote_log_metadata";
    private static final int MAX_SHOWN_NAMES = 20;

    private final List<String> found = new ArrayList<>();

    /**
     * Checks a node's directories at startup.
     *
     * @throws IllegalStateException if the node cannot start; the message lists all problems
     */
    public static void requireNone(Disk disk, RecordReader reader, NodeConfig node) {
        StartupChecks obstacles = new StartupChecks();
        obstacles.searchMetadata(disk, reader, node,
                EnumSet.of(MetadataRecordType.FEATURE_LEVEL, MetadataRecordType.ZK_MIGRATION_STATE,
                        MetadataRecordType.TOPIC, MetadataRecordType.REMOVE_TOPIC, MetadataRecordType.CONFIG));
        obstacles.searchLogs(disk, node, e -> LOG.debug("Failed to check a log before recovery: {}", e.getMessage()));
        if (!obstacles.found.isEmpty()) {
            throw new IllegalStateException("node " + node.nodeId() + " cannot use the directories of Apache Kafka or"
                    + " another release. " + String.join(". ", obstacles.found) + ". All files are kept, so you can"
                    + " restart the previous software. 'seedlog migrate check' repeats these checks while that software"
                    + " is running");
        }
    }

    public List<String> found() {
        return found;
    }

    /** Checks the metadata log, and returns an image built from the given record types. */
    public MetadataImage searchMetadata(Disk disk, RecordReader reader, NodeConfig node,
            Set<MetadataRecordType> types) {
        try {
            MetadataImage image = StoredMetadata.imageOf(disk, reader, node, types);
            search(image, node.logDirs().stream()
                    .anyMatch(path -> disk.exists(path + "/" + LogFileNames.KAFKA_REMOTE_INDEXES)));
            return image;
        } catch (MetadataReplayException e) {
            found.add("The metadata in " + node.metadataLogDir() + " is newer than " + MetadataVersion.LATEST + " ("
                    + e.getMessage() + "). The migration requires a later release of Seedlog");
            return MetadataImage.EMPTY;
        } catch (UnsupportedFeatureException e) {
            found.add(String.valueOf(e.getMessage()));
            return MetadataImage.EMPTY;
        }
    }

    /**
     * Checks a metadata image. Tiered topics at Seedlog feature level 0 are reported only if there is evidence that
     * Kafka tiered them, because a corrupt metadata log may be missing the record that raised the level.
     */
    public void search(MetadataImage image, boolean hasTraceOfKafka) {
        found.addAll(image.features().obstacles(SupportedFeatures.CURRENT));
        List<String> tiered = tieredTopics(image);
        if (!tiered.isEmpty() && image.features().level(SupportedFeatures.SEEDLOG) == 0
                && (hasTraceOfKafka || image.topics().topic(KAFKA_TIER_TOPIC) != null)) {
            found.add("Seedlog cannot read the remote records of topics that Kafka has tiered: " + names(tiered) + "."
                    + " While Kafka is still running, copy each topic to a topic without tiering and delete the"
                    + " original, or discard its remote records with"
                    + " remote.storage.enable=false,remote.log.delete.on.disable=true");
        }
    }

    /** Checks the partition logs for records in message format 0 or 1. */
    public void searchLogs(Disk disk, NodeConfig node, Consumer<DiskException> onUnreadable) {
        OldFormatSearch search = new OldFormatSearch(disk, onUnreadable);
        if (node.has(ProcessRole.BROKER)) {
            node.logDirs().forEach(search::search);
        }
        search.found().forEach((topic, path) -> found.add("Topic " + topic + " has records of message format 0 or 1,"
                + " which Seedlog does not read, in " + path + ". " + (topic.equals("__consumer_offsets")
                        ? "While Kafka is still running, delete old groups or commit their offsets again, and wait for"
                                + " compaction"
                        : OldMessages.REMEDY)));
    }

    private static List<String> tieredTopics(MetadataImage image) {
        return image.topics().idByName().keySet().stream().filter(image.configs()::isTiered).toList();
    }

    /** Formats a list of names for a message, abbreviating long lists. */
    public static String names(Collection<String> names) {
        return String.join(", ", names.stream().limit(MAX_SHOWN_NAMES).toList())
                + (names.size() > MAX_SHOWN_NAMES ? " and " + (names.size() - MAX_SHOWN_NAMES) + " more" : "");
    }
}
