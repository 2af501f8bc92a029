package dev.seedlog.node;

import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.env.RequestFailures;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.admission.ConnectionAdmission;
import dev.seedlog.server.connection.ConnectionManager;
import dev.seedlog.server.pipeline.AccessStage;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.AuthorizationStage;
import dev.seedlog.server.pipeline.NodeRequestStage;
import dev.seedlog.server.pipeline.QuotaStage;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.quota.QuotaWindows;
import dev.seedlog.server.quota.ShardQuotas;
import dev.seedlog.server.quota.UsageReport;
import dev.seedlog.server.sasl.SaslListeners;
import dev.seedlog.server.security.CertificatePrincipals;
import dev.seedlog.server.security.StandardAuthorizer;
import dev.seedlog.server.service.ApiVersionsHandler;
import dev.seedlog.server.service.FeatureFacts;
import dev.seedlog.server.service.SaslHandlers;
import dev.seedlog.server.shard.ApiRouting;
import dev.seedlog.server.shard.MetadataGate;
import dev.seedlog.server.shard.MetadataGateStage;
import dev.seedlog.server.shard.PartitionOwnership;
import dev.seedlog.server.shard.RequestOwnership;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.server.shard.ShardRequests;
import dev.seedlog.server.shard.ShardWork;
import java.util.List;

/** Serves the clients of a shard. On a node with several shards, requests are routed to the owning shard. */
final class ShardServing {

    private final ShardEnv env;
    private final NodeConfig config;
    private final DataPlane data;
    private final MetadataView metadata;
    private final ShardMailbox post;
    private final DataApis dataApis;
    private final ApiTable localApis = new ApiTable();
    private final ApiTable forClients = new ApiTable();
    private final MemoryBudget memory;
    private final ShardQuotas quotas;
    private final QuotaStage quotaStage;
    private final AuthorizationStage authorization;
    private final AccessStage access;
    private final RequestFailures failures;
    private ConnectionManager clients;
    private ShardWork work;

    /** Creates it without APIs. */
    ShardServing(ShardEnv env, NodeConfig config, DataPlane data, MetadataView metadata, FeatureFacts features,
                 ShardMailbox post) {
        this.env = env;
        this.config = config;
        this.data = data;
        this.metadata = metadata;
        this.post = post;
        this.failures = new RequestFailures(env.clock(), env.probes());
        this.memory = MemoryBudgets.ofBrokerShard(env, config);
        this.quotas = new ShardQuotas(env, metadata, QuotaWindows.ofClients(config.config()),
                NodeLimits.of(env, config).quotaBytes(env.shards().count()), post::sendToOthers);
        this.quotaStage = new QuotaStage(quotas, env.clock());
        Authorizer authorizer = StandardAuthorizer.of(config, metadata, env.clock(), memory);
        this.authorization = new AuthorizationStage(authorizer, metadata);
        this.access = new AccessStage(authorizer, metadata);
        this.dataApis = new DataApis(env, config, data, metadata, post, authorizer, failures, memory);
        dataApis.register(localApis, quotas);
        new ApiVersionsHandler(forClients, metadata, features).register(localApis);
        SaslHandlers.register(localApis);
    }

    /** The APIs that this shard handles itself. More can be added until {@code begin}. */
    ApiTable localApis() {
        return localApis;
    }

    /** Starts with the APIs of this shard; on the first shard, these are all APIs of the node. */
    void begin(ConnectionAdmission admission, MetadataGate gate) {
        ApiTable checked = checked();
        ApiTable gated = new ApiTable();
        gated.addAll(localApis.definitions(), checked,
                new MetadataGateStage(gate, new RequestPipeline(checked, failures), memory));
        begin(localApis.definitions(), gated, admission);
    }

    /** Starts with the APIs of the node. */
    void begin(List<ApiDefinition<?>> apis, ConnectionAdmission admission) {
        begin(apis, checked(), admission);
    }

    /** The APIs of this shard with the checks of single resources, which run on the shard that owns them. */
    private ApiTable checked() {
        ApiTable checked = new ApiTable();
        checked.addAll(localApis.definitions(), localApis, access);
        return checked;
    }

    private void begin(List<ApiDefinition<?>> apis, ApiTable own, ConnectionAdmission admission) {
        RequestPipeline pipeline = new RequestPipeline(forClients, failures);
        ShardRequests requests = new ShardRequests(post, new RequestPipeline(own, failures), env.clock(), memory);
        PartitionOwnership partitions = new PartitionOwnership(data.owners(), metadata);
        forClients.addAll(apis, own, quotaStage, authorization, new NodeRequestStage(), new ApiRouting(requests,
                new RequestOwnership(data.owners(), partitions, data.coordinators().groups(),
                        data.coordinators().transactions()), pipeline));
        clients = new ConnectionManager(env, NodeListeners.limits(config, config.config()), memory, pipeline,
                admission, SaslListeners.of(config, env, metadata), CertificatePrincipals.of(config));
        clients.hold();
        work = new ShardWork(post, requests, dataApis.fetches(), clients);
    }

    /** Reports the requests of the clients. */
    void report(MetricReport report) {
        if (clients != null) {
            clients.report(report);
            dataApis.report(report);
            quotas.report(report);
        }
    }

    /** The client connections, which are not served at first. */
    ConnectionManager clients() {
        return clients;
    }

    /**
     * Handles a message about clients' requests.
     *
     * @return false if it is about something else
     */
    boolean onMessage(int from, ShardMessage message) {
        if (message instanceof UsageReport report) {
            quotas.onReport(report);
            return true;
        }
        return work != null && work.onMessage(from, message);
    }

    /** Called after the writes of the turn have returned. */
    void endTurn() {
        if (work != null) {
            work.endTurn();
        }
        if (clients != null) {
            clients.endTurn();
        }
    }

    /** Called after the turn's messages to other shards were sent or queued. */
    void mailLeft() {
        if (work != null) {
            work.mailLeft();
        }
    }

    /** Closes the connections, and rejects requests of other shards. */
    void close() {
        clients.close();
        quotas.close();
        if (work != null) {
            work.close();
        }
    }
}
