package dev.seedlog.node.migration;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.file.CorruptionMarker;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFormatCheck;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.node.migration.MigrationFindings.Kind;
import dev.seedlog.node.startup.StartupChecks;
import dev.seedlog.node.tool.StorageInfo;
import dev.seedlog.quorum.storage.StoredMetadata;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.metadata.MetadataRecordType;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks for anything that prevents migrating a node back to Apache Kafka. For example, Kafka ignores the marker files
 * of unfinished repairs, so it would serve a log with missing records, or vote with an emptied metadata log.
 */
final class MigrationToKafka implements MigrationCheck {

    private static final String AWAIT_REPAIR = ". Run Seedlog until the repair ends; see specs/guides/repair.md";

    private final MigrationFindings findings;
    private final Set<String> underRepair = new TreeSet<>();
    private final Set<String> withQuarantinedFiles = new TreeSet<>();

    MigrationToKafka(MigrationFindings findings) {
        this.findings = findings;
    }

    @Override
    public MetadataImage checkNode(ShardEnv env, RecordReader reader, NodeConfig node) {
        Disk disk = env.disk();
        StorageInfo info = StorageInfo.read(disk, node);
        info.problems().forEach(text -> findings.add(Kind.OBSTACLE, text));
        MetadataImage image = StoredMetadata.imageOf(disk, reader, node, EnumSet.allOf(MetadataRecordType.class));
        checkCluster(image);
        checkSettings(node);
        if (StoredMetadata.isUnderRepair(disk, node.metadataLogDir())) {
            findings.add(Kind.OBSTACLE, "The metadata log is being fetched again, and Kafka would vote without its"
                    + " records" + AWAIT_REPAIR);
        }
        // A marker file with an obsolete name could hide a pending repair.
        findings.attempt(Kind.OBSTACLE,
                () -> info.directories().forEach(path -> SidecarFormatCheck.checkLogDirectory(disk, path)));
        if (node.has(ProcessRole.BROKER)) {
            node.logDirs().stream().filter(info.directories()::contains).forEach(path -> disk.list(path).stream()
                    .filter(DirectoryEntry::directory).forEach(entry -> checkDirectory(disk, path, entry.name())));
            checkReplicas(image, node.nodeId());
        }
        return image;
    }

    @Override
    public void checkCluster(MetadataImage image) {
        if (image.features().level(SupportedFeatures.SEEDLOG) > 0) {
            findings.add(Kind.OBSTACLE, "The cluster has finalized " + SupportedFeatures.SEEDLOG + ", so Kafka cannot"
                    + " run in it. Copy the records to a new Kafka cluster, for example with MirrorMaker 2");
        }
        MetadataVersion version = image.features().metadataVersion();
        if (version != null) {
            findings.add(Kind.NOT_CHECKED,
                    "The Kafka version, which must support " + MetadataVersion.FEATURE + " " + version);
        }
    }

    private void checkSettings(NodeConfig node) {
        if (node.voters().isEmpty() && node.bootstrapControllers().isEmpty()) {
            findings.add(Kind.OBSTACLE, "Kafka needs the address of a controller. Set "
                    + BrokerConfigKeys.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS);
        }
        List<String> own = ConfigDefinition.BROKER.keys().stream().filter(node.config()::isSet).map(ConfigKey::name)
                .filter(name -> name.startsWith("seedlog.")).toList();
        if (!own.isEmpty()) {
            findings.add(Kind.CHANGE, "Kafka ignores " + StartupChecks.names(own));
        }
    }

    private void checkDirectory(Disk disk, String logDirectory, String name) {
        String path = logDirectory + "/" + name;
        TopicPartition partition = LogFileNames.partitionOf(name);
        if (partition != null && !partition.isMetadata()) {
            for (DirectoryEntry file : disk.list(path)) {
                if (CorruptionMarker.of(file.name()) != null) {
                    underRepair.add(name);
                } else if (LogFileNames.isStraySegment(file.name()) && !LogFileNames.isRefetched(file.name())) {
                    withQuarantinedFiles.add(path);
                }
            }
        } else if (partition == null && !isRenamedLog(name) && !name.equals(LogFileNames.KAFKA_REMOTE_INDEXES)) {
            findings.add(Kind.OBSTACLE, "Kafka does not start with " + path + ", which is not a partition directory."
                    + " Move it out of " + logDirectory);
        }
    }

    private static boolean isRenamedLog(String name) {
        return LogFileNames.partitionOf(LogFileNames.formerName(name)) != null
                && Stream.of(LogFileNames.STRAY, LogFileNames.DELETE_DIRECTORY, LogFileNames.FUTURE_DIRECTORY)
                        .anyMatch(name::endsWith);
    }

    private void checkReplicas(MetadataImage image, int brokerId) {
        image.topics().byId().values().forEach(topic -> topic.partitions().forEach((number, partition) -> {
            if (partition.replicas().containsInt(brokerId) && partition.isIncomplete(brokerId)) {
                underRepair.add(topic.name() + "-" + number);
            }
        }));
        if (!underRepair.isEmpty()) {
            findings.add(Kind.OBSTACLE, "Kafka would not know that these replicas are missing records: "
                    + StartupChecks.names(underRepair) + AWAIT_REPAIR);
        }
        if (!withQuarantinedFiles.isEmpty()) {
            findings.add(Kind.CHANGE, "Kafka deletes quarantined files when it removes their replica. If you need them,"
                    + " copy *" + LogFileNames.STRAY + " from " + StartupChecks.names(withQuarantinedFiles));
        }
    }
}
