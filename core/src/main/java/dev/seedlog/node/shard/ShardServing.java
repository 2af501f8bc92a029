package dev.seedlog.node.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.server.admission.ConnectionAdmission;
import dev.seedlog.server.connection.ConnectionManager;
import dev.seedlog.server.group.GroupService;
import dev.seedlog.server.partition.PartitionService;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.pipeline.AuthorizationStage;
import dev.seedlog.server.pipeline.RequestPipeline;
import dev.seedlog.server.quota.UsageReport;
import dev.seedlog.server.sasl.SaslListeners;
import dev.seedlog.server.security.ListenerPrincipals;
import dev.seedlog.server.service.ApiVersionsHandler;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.ClusterIdentity;
import dev.seedlog.server.service.CoordinatorTopic;
import dev.seedlog.server.service.FeatureFacts;
import dev.seedlog.server.service.SaslHandlers;
import dev.seedlog.server.service.ShareStateClient;
import dev.seedlog.server.shard.ApiRouting;
import dev.seedlog.server.shard.CrossShardRequests;
import dev.seedlog.server.shard.IncomingRequests;
import dev.seedlog.server.shard.RequestOwnership;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.server.shard.ShardWork;
import dev.seedlog.server.share.ShareCoordinators;
import dev.seedlog.server.share.ShareService;
import dev.seedlog.server.telemetry.TelemetryService;
import dev.seedlog.server.txn.TransactionService;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.frame.PeerVersions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles client requests on one shard. Creates the shard's {@link BrokerService}s, and connects their API handlers to
 * the client connections. On a node with several shards, each request is routed to the shard that hosts the relevant
 * partition or coordinator.
 */
public final class ShardServing {

    private final ServiceHost shard;
    private final SaslListeners authentications;
    private final ApiVersionsHandler apiVersions;
    private final List<BrokerService> services = new ArrayList<>();
    private final ApiTable localApis = new ApiTable();
    private final ApiTable forClients;
    private @Nullable ConnectionManager clients;
    private @Nullable CrossShardRequests requests;
    private @Nullable ShardWork work;

    /** Creates the services that every shard has. */
    public ShardServing(ShardEnv env, NodeConfig config, DataPlane data, MetadataView metadata, FeatureFacts features,
            ShardMailbox mailbox, String clusterId) {
        forClients = new ApiTable(Dialect.of(env));
        shard = new ServiceHost(env, config, data, metadata, mailbox);
        authentications = data.authentications().listeners();
        ShareStateClient shareStates = new ShareStateClient(shard);
        GroupService groups = new GroupService(shard,
                (context, api, request, then) -> requireNonNull(requests).askControlLoop(context, api, request, then),
                shareStates);
        PartitionService partitions = new PartitionService(shard);
        add(partitions);
        add(groups);
        add(new ShareCoordinators(shard));
        add(new ShareService(shard, shareStates, partitions.reader(),
                (other, context, request, then) -> requireNonNull(requests).askShard(other, context, request, then)));
        add(new TransactionService(shard, groups.coordinators(), data.controller()::allocateProducerIds));
        add(new TelemetryService(shard));
        apiVersions = new ApiVersionsHandler(forClients, metadata, features,
                new ClusterIdentity(clusterId, config.nodeId()));
        apiVersions.register(localApis);
        SaslHandlers.register(localApis);
    }

    private void add(BrokerService service) {
        services.add(service);
        service.register(localApis);
    }

    /** The internal topics of all services. */
    public static List<CoordinatorTopic> internalTopics(Config config) {
        return List.of(GroupService.internalTopic(config), ShareCoordinators.internalTopic(config),
                TransactionService.internalTopic(config));
    }

    /** Builds the request pipeline, given the APIs that the control loop handles. */
    void begin(List<ApiDefinition<?>> controlApis, ConnectionAdmission admission) {
        List<ApiDefinition<?>> apis = new ArrayList<>(localApis.definitions());
        apis.addAll(controlApis);
        ShardEnv env = shard.env();
        NodeConfig config = shard.node();
        MetadataView metadata = shard.metadata();
        ApiTable routed = new ApiTable();
        RequestPipeline pipeline = new RequestPipeline(forClients, shard.failures());
        requests = new CrossShardRequests(shard.mailbox(), new RequestPipeline(routed, shard.failures()),
                env.timers(), shard.memory());
        RequestOwnership ownership = new RequestOwnership(shard.owners(), metadata);
        forClients.addAll(apis, localApis,
                shard.stages(routed.resumingAfter(new ApiRouting(requests, ownership, pipeline))));
        RequestScheduler scheduler = RequestScheduler.ofShard(env.clock(), env.timers(), env.probes());
        IncomingRequests incoming = new IncomingRequests(shard.mailbox(), IncomingRequests.Pipelines.of(routed,
                new AuthorizationStage(shard.authorizer(), metadata), shard.failures()),
                env.clock(), env.timers(), shard.memory(), scheduler, null);
        clients = new ConnectionManager(env, NodeListeners.limits(config, config.config()), shard.memory(), scheduler,
                pipeline, admission, authentications, ListenerPrincipals.of(config));
        clients.hold();
        work = new ShardWork(shard.mailbox(), requests, incoming, clients);
    }

    /** The APIs that this shard serves to clients. */
    ApiTable apis() {
        return forClients;
    }

    /** Applies committed metadata, after the replicas have applied it. */
    public void onMetadata(MetadataDelta delta) {
        shard.onMetadata();
        services.forEach(service -> service.onMetadata(delta));
    }

    /** Updates the advertised versions of forwarded APIs to match the active controller. */
    public void onControllerVersions(PeerVersions versions) {
        apiVersions.onControllerVersions(versions);
    }

    /** Reports service, request and quota metrics. */
    public void report(MetricReport report) {
        if (clients != null) {
            clients.report(report);
            services.forEach(service -> service.report(report));
            shard.quotas().report(report);
        }
    }

    /** The client connection manager, which reads no requests until its {@code serve} method is called. */
    public ConnectionManager clients() {
        return requireClients();
    }

    /**
     * Handles a message from another shard that concerns client requests.
     *
     * @return false if the message was not handled
     */
    public boolean onMessage(int from, ShardMessage message) {
        if (message instanceof UsageReport report) {
            shard.quotas().onReport(report);
            return true;
        }
        if (work == null) {
            return false;
        }
        boolean isHandled = work.onMessage(from, message);
        for (int i = 0; !isHandled && i < services.size(); i++) {
            isHandled = services.get(i).onMessage(from, message);
        }
        return isHandled;
    }

    /** Sends pending responses. Called after this event loop iteration's log writes have returned. */
    public void endTurn() {
        if (work != null) {
            work.endTurn();
        }
        if (clients != null) {
            clients.endTurn();
        }
    }

    /** Called after this event loop iteration's messages to other shards have been sent or queued. */
    public void mailLeft() {
        if (work != null) {
            work.mailLeft();
        }
    }

    /** Closes client connections, and rejects requests from other shards. */
    public void close() {
        requireClients().close();
        shard.quotas().close();
        if (work != null) {
            work.close();
        }
        services.forEach(BrokerService::stop);
        shard.audit().close();
    }

    /** The connections, once serving has begun. */
    private ConnectionManager requireClients() {
        return requireNonNull(clients);
    }
}
