package dev.seedlog.node;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.PartitionLookup;
import dev.seedlog.replica.PartitionOwners;
import dev.seedlog.replica.fetch.FetchSessions;
import dev.seedlog.replica.fetch.PartitionReader;
import dev.seedlog.replica.fetch.ReplicaSelector;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.request.grant.Grants;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.group.GroupApis;
import dev.seedlog.server.partition.FetchHandler;
import dev.seedlog.server.partition.PartitionApis;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.quota.ClientQuotas;
import dev.seedlog.server.service.ShardTools;
import dev.seedlog.server.shard.PartitionOwnership;
import dev.seedlog.server.shard.ShardFetches;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.server.telemetry.ClientTelemetry;
import dev.seedlog.server.telemetry.TelemetryHandlers;
import dev.seedlog.server.txn.TransactionApis;

/** The APIs that each shard serves for its partitions, and for the telemetry of its clients. */
final class DataApis {

    private final DataPlane data;
    private final ShardFetches fetches;
    private final Authorizer authorizer;
    private final int fetchMaxBytes;
    private final PartitionLookup lookup;
    private final FetchSessions sessions;
    private final PartitionReader reader;
    private final ClientTelemetry telemetry;
    private final ShardEnv env;
    private final MetadataView metadata;

    /**
     * Creates the handlers of a shard.
     *
     * @param post the mailbox to other shards
     */
    DataApis(ShardEnv env, NodeConfig node, DataPlane data, MetadataView metadata, ShardMailbox post,
             Authorizer authorizer, RequestFailures failures, MemoryBudget memory) {
        this.env = env;
        this.data = data;
        this.metadata = metadata;
        this.lookup = new PartitionLookup(data.replicas(), metadata, new Grants(authorizer, metadata, env.clock()));
        PartitionOwners owners = data.owners();
        sessions = new FetchSessions(slots(node, owners),
                node.config().getLong(BrokerConfigKeys.CONNECTIONS_MAX_IDLE_MS), owners, env, memory);
        reader = new PartitionReader(lookup, new ReplicaSelector(node, metadata, env.probes()));
        this.telemetry = new ClientTelemetry(env, metadata, data.codecs(),
                node.config().getInt(BrokerConfigKeys.TELEMETRY_MAX_BYTES));
        this.fetches = new ShardFetches(post, new PartitionOwnership(owners, metadata), reader, sessions, env.clock(),
                env.timers(), failures);
        this.authorizer = authorizer;
        this.fetchMaxBytes = node.config().getInt(BrokerConfigKeys.FETCH_MAX_BYTES);
    }

    /** This shard's part of {@code max.incremental.fetch.session.cache.slots}. */
    private static int slots(NodeConfig node, PartitionOwners owners) {
        int all = node.config().getInt(BrokerConfigKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS);
        return all == 0 ? 0 : Math.max(1, all / owners.count());
    }

    /** Adds the APIs of partitions, groups and transactions. */
    void register(ApiTable apis, ClientQuotas quotas) {
        Coordinators coordinators = data.coordinators();
        ShardTools tools = new ShardTools(env, metadata, data.replicas(), lookup, coordinators.groups(),
                coordinators.transactions(), coordinators.producerIds(), data.verifier());
        PartitionApis.register(apis, tools,
                new FetchHandler(lookup, reader, sessions, fetches, env.timers(), quotas, fetchMaxBytes, authorizer));
        GroupApis.register(apis, tools);
        TransactionApis.register(apis, tools);
        TelemetryHandlers.register(apis, telemetry);
    }

    /** Reports the fetch sessions and the metrics of clients. */
    void report(MetricReport report) {
        sessions.report(report);
        reader.report(report);
        telemetry.report(report);
    }

    /** The fetches that involve several shards. */
    ShardFetches fetches() {
        return fetches;
    }
}
