package dev.seedlog.node.migration;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.TopicConfig;
import dev.seedlog.base.config.node.EnforcedSettings;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.base.config.security.TokenConfig;
import dev.seedlog.controller.budget.MetadataBudget;
import dev.seedlog.env.Disk;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.StrayFiles;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.node.migration.MigrationFindings.Kind;
import dev.seedlog.node.startup.NodeDirectories;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.node.startup.NodeTls;
import dev.seedlog.node.startup.StartupChecks;
import dev.seedlog.quorum.storage.MetadataBootstrap;
import dev.seedlog.record.RecordReader;
import dev.seedlog.replica.leader.ProducerBudget;
import dev.seedlog.server.config.DynamicReferences;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.wire.metadata.MetadataRecordType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks whether an Apache Kafka node can be migrated to Seedlog. Runs Seedlog's startup checks, collecting all
 * failures instead of stopping at the first. Also reports settings that Seedlog would ignore and resource limits that
 * the node would exceed.
 */
record MigrationToSeedlog(MigrationFindings findings, long heapBytes) implements MigrationCheck {

    @Override
    public MetadataImage checkNode(ShardEnv env, RecordReader reader, NodeConfig node) {
        NodeDirectories directories = NodeDirectories.toIdentify(env, node);
        findings.attempt(Kind.OBSTACLE, () -> {
            MetadataBootstrap.requireFormatted(env.disk(), node);
            directories.identify();
            if (MetadataBootstrap.isSoleVoter(node)) {
                directories.requireNoLostMetadata();
            }
        });
        StartupChecks obstacles = new StartupChecks();
        MetadataImage image =
                obstacles.searchMetadata(env.disk(), reader, node, EnumSet.allOf(MetadataRecordType.class));
        obstacles.searchLogs(env.disk(), node,
                e -> findings.add(Kind.OBSTACLE, e.getMessage() + ". Run Seedlog as Kafka's user"));
        obstacles.found().forEach(text -> findings.add(Kind.OBSTACLE, text));
        findings.attempt(Kind.OBSTACLE, () -> {
            NodeTls tls = new NodeTls(node, env);
            tls.start();
            tls.onMetadata(image.configs());
            tls.startBroker();
        });
        Config effective = new EffectiveBrokerConfigs(node).of(image.configs());
        findings.attempt(Kind.OBSTACLE,
                () -> TokenConfig.requireDynamicIssuers(node.listeners(), node.config(), effective));
        DynamicReferences.find(node, effective)
                .forEach(entry -> findings.attempt(Kind.OBSTACLE, () -> DynamicReferences.reject(entry)));
        checkSettings(image);
        if (node.has(ProcessRole.BROKER) && node.logDirs().contains(node.metadataLogDir())) {
            findings.add(Kind.NOT_CHECKED, "Whether the Kafka service is disabled. Starting Kafka while Seedlog is"
                    + " running would corrupt the metadata log, because Kafka writes to that log before it locks"
                    + " log.dirs. A metadata.log.dir outside log.dirs prevents this, because Kafka locks it first");
        }
        if (image.features().metadataVersion() != null) {
            checkBudgets(env, node, image);
        }
        return image;
    }

    @Override
    public void checkCluster(MetadataImage image) {
        if (image.features().level(MetadataVersion.FEATURE) == 0) {
            findings.add(Kind.OBSTACLE, "The cluster has no " + MetadataVersion.FEATURE + ", so it uses ZooKeeper."
                    + " Migrate it to KRaft with Kafka 3.9 first");
        }
        StartupChecks obstacles = new StartupChecks();
        // A client may be unable to see whether Kafka tiered a topic, so report every tiered topic while the Seedlog
        // feature level is 0.
        obstacles.search(image, true);
        obstacles.found().forEach(text -> findings.add(Kind.OBSTACLE, text));
        checkSettings(image);
    }

    private void checkSettings(MetadataImage image) {
        TopicConfig defaults = TopicConfig.defaultsOf(Config.of(List.of()));
        Map<String, List<String>> topicsByProblem = new TreeMap<>();
        image.configs().byResource().forEach((resource, values) -> {
            if (resource.type() == ConfigResource.TOPIC) {
                defaults.withValid(values,
                        why -> topicsByProblem.computeIfAbsent(why, unseen -> new ArrayList<>()).add(resource.name()))
                        .parseAll();
            } else if (resource.type() == ConfigResource.BROKER && !resource.isPrivate()) {
                String source = "set for " + (resource.name().isEmpty() ? "all brokers" : "broker " + resource.name());
                values.forEach((name, value) -> checkDynamic(new ConfigEntry(name, value, source)));
            }
        });
        topicsByProblem.forEach((why, topics) -> findings.add(Kind.CHANGE, "Seedlog ignores a setting of topic "
                + StartupChecks.names(topics) + ": " + why + ". Replace or remove it with 'seedlog config'"));
    }

    private void checkDynamic(ConfigEntry entry) {
        findings.attempt(Kind.OBSTACLE, () -> EnforcedSettings.requireEffect(entry));
        findings.attempt(Kind.CHANGE,
                () -> Config.of(List.of(entry)).warnings().forEach(text -> findings.add(Kind.CHANGE, text)));
    }

    private void checkBudgets(ShardEnv env, NodeConfig node, MetadataImage image) {
        NodeLimits limits = new NodeLimits(node, heapBytes, NodeLimits.of(env, node).descriptors());
        List<String> excesses =
                new ArrayList<>(new MetadataBudget(limits.metadataLimit()::bytes, limits.replicas(), env.clock())
                        .excesses(image, node.nodeId()));
        if (node.has(ProcessRole.BROKER)) {
            long producerBytes = ProducerBudget.PRODUCER_BYTES * node.logDirs().stream()
                    .mapToLong(path -> countProducers(env.disk(), path)).sum();
            new StateBudget("producer-bytes", BrokerConfigKeys.SEEDLOG_PRODUCER_STATE_MAX_BYTES, env.clock())
                    .excess(producerBytes, limits.producerLimit(false).bytes(image.configs())).ifPresent(excesses::add);
            findings.add(Kind.NOT_CHECKED, "The memory needed for groups and transactional ids, which only a"
                    + " coordinator loads. Monitor their budgets after migrating the first node; see"
                    + " specs/reference/budgets.md");
        }
        excesses.forEach(text -> findings.add(Kind.CHANGE, text));
    }

    /** Counts the producer ids in each log's latest producer snapshot. A running node may have more in memory. */
    private static long countProducers(Disk disk, String logDirectory) {
        return StrayFiles.list(disk, logDirectory).stream()
                .filter(entry -> entry.directory() && LogFileNames.partitionOf(entry.name()) != null)
                .mapToLong(entry -> ProducerSnapshot.countInLatest(disk, logDirectory + "/" + entry.name())).sum();
    }
}
