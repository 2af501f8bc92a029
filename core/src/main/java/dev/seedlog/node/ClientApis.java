package dev.seedlog.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.coordinator.InternalTopics;
import dev.seedlog.env.Timers;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.replica.leader.TurnBudget;
import dev.seedlog.server.admin.AdminApis;
import dev.seedlog.server.admin.AdminTools;
import dev.seedlog.server.admin.ClusterIdentity;
import dev.seedlog.server.admin.MetadataApis;
import dev.seedlog.server.admin.MetadataTools;
import dev.seedlog.server.admin.TopicAutoCreation;
import dev.seedlog.server.config.BrokerLoggers;
import dev.seedlog.server.pipeline.ApiTable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The APIs of the first shard: they read metadata or forward requests to the controller. */
final class ClientApis {

    private ClientApis() {
    }

    /** Adds the APIs. */
    static void register(ApiTable apis, NodeParts node, MetadataQuorum quorum, ControllerGateway controller,
                         Coordinators coordinators, TurnBudget budget) {
        NodeConfig config = node.config();
        ClusterIdentity cluster = new ClusterIdentity(node.directories().clusterId(), config.nodeId());
        TopicAutoCreation autoCreation = autoCreation(config.config(), quorum, controller, node.env().timers());
        quorum.whenMetadataChanges(autoCreation::metadataChanged);
        MetadataApis.register(apis, new MetadataTools(config, cluster, quorum::image, autoCreation,
                coordinators.groups(), coordinators.transactions()));
        AdminApis.register(apis, new AdminTools(ProcessRole.BROKER, config, cluster, quorum,
                new ListenerChangeGate(controller, config, node.env().network(), quorum::image),
                new BrokerLoggers(node.logLevels(), config.nodeId()), budget));
    }

    private static TopicAutoCreation autoCreation(Config config, MetadataQuorum quorum, ControllerGateway controller,
                                                  Timers timers) {
        return new TopicAutoCreation(controller, quorum::image, timers, settings(config,
                BrokerConfigKeys.NUM_PARTITIONS, BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR, Collections.emptyMap()),
                internalTopics(config));
    }

    private static TopicAutoCreation.Settings settings(Config config, ConfigKey partitions, ConfigKey replicas,
                                                       Map<String, String> configs) {
        return new TopicAutoCreation.Settings(config.getInt(partitions), (short) config.getInt(replicas), replicas,
                configs);
    }

    private static Map<String, TopicAutoCreation.Settings> internalTopics(Config config) {
        Map<String, String> offsets = new LinkedHashMap<>();
        offsets.put("cleanup.policy", "compact");
        offsets.put("compression.type", "producer");
        offsets.put("segment.bytes", String.valueOf(config.getInt(BrokerConfigKeys.OFFSETS_TOPIC_SEGMENT_BYTES)));
        Map<String, TopicAutoCreation.Settings> internal = new LinkedHashMap<>();
        internal.put(InternalTopics.CONSUMER_OFFSETS, settings(config, BrokerConfigKeys.OFFSETS_TOPIC_NUM_PARTITIONS,
                BrokerConfigKeys.OFFSETS_TOPIC_REPLICATION_FACTOR, offsets));
        Map<String, String> transactions = new LinkedHashMap<>();
        transactions.put("cleanup.policy", "compact");
        transactions.put("compression.type", "uncompressed");
        transactions.put("min.insync.replicas",
                String.valueOf(config.getInt(BrokerConfigKeys.TRANSACTION_STATE_LOG_MIN_ISR)));
        transactions.put("segment.bytes",
                String.valueOf(config.getInt(BrokerConfigKeys.TRANSACTION_STATE_LOG_SEGMENT_BYTES)));
        transactions.put("unclean.leader.election.enable", "false");
        internal.put(InternalTopics.TRANSACTION_STATE, settings(config,
                BrokerConfigKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS,
                BrokerConfigKeys.TRANSACTION_STATE_LOG_REPLICATION_FACTOR, transactions));
        return internal;
    }
}
