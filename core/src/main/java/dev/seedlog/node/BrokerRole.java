package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.forwarding.ControllerChannels;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.shard.AuthenticationFailures;
import dev.seedlog.node.shard.DataPlane;
import dev.seedlog.node.shard.NodeMetrics;
import dev.seedlog.node.shard.ReplicaGateway;
import dev.seedlog.node.shard.ShardControlMessage;
import dev.seedlog.node.shard.ShardServing;
import dev.seedlog.node.shard.StorageReporter;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.server.admin.AdminApis;
import dev.seedlog.server.admin.AdminService;
import dev.seedlog.server.admission.ConnectionRateLimits;
import dev.seedlog.server.config.BrokerLoggers;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.server.service.ClusterIdentity;
import dev.seedlog.server.service.CoordinatorTopic;
import dev.seedlog.server.service.FeatureFacts;
import dev.seedlog.wire.frame.PeerVersions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the broker side of a node: partition replicas, client connections and registration with the controller.
 *
 * <p>Once the metadata is loaded, {@link NodeShard} starts the broker in four steps:
 * <ul>
 * <li>{@link #recover} recovers the partition logs on all shards.
 * <li>{@link #register} opens the listeners and registers with the controller.
 * <li>{@link #follow} starts the replicas once the registration appears in the metadata, and then requests unfencing.
 * <li>{@link #serve} starts processing client requests once the broker is unfenced.
 * </ul>
 *
 * <p>This order ensures that a restarted broker never acts as leader in a leader epoch that belonged to its previous
 * process, and that all shards have applied the metadata before any client is served.
 */
final class BrokerRole {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerRole.class);
    private static final long NO_EPOCH = -1;

    private final NodeParts node;
    private final NodeConfig config;
    private final ShardEnv env;
    private final EffectiveBrokerConfigs configs;
    private final MetadataQuorum quorum;
    private final ControllerChannels channels;
    private final ReplicaGateway gateway;
    private final CompletionCounter loading;
    private final DataPlane data;
    private final StorageReporter storage;
    private final CatchUp catchUp = new CatchUp();
    /** Handles client requests on this shard. Null until the logs are recovered. */
    private @Nullable ShardServing serving;
    /** Sends the registration and heartbeats. Null until the logs are recovered. */
    private @Nullable BrokerLifecycle lifecycle;
    /** The configuration from which the current connection limits were computed. */
    private @Nullable Config limited;
    /** The quotas from which the current connection rate limits were computed. */
    private @Nullable TreePMap<QuotaEntity, TreePMap<String, Double>> quotas;
    /** The active controller's last known API versions. */
    private PeerVersions controllerVersions = PeerVersions.CURRENT;
    /** Whether {@link #follow} has been called. Metadata changes are ignored until then. */
    private boolean following;
    /** Whether {@link #serve} has been called. */
    private boolean serves;
    /** The last fencing state seen while serving, used to log each change once. */
    private boolean fenced;
    /** Whether shutdown has started. */
    private boolean stopping;

    /**
     * Prepares the partitions.
     *
     * @param onRecovered called when the logs of all shards are recovered
     */
    BrokerRole(NodeParts node, MetadataQuorum quorum, ControllerChannels channels,
            AuthenticationFailures authenticationFailures,
            Runnable onRecovered) {
        this.node = node;
        this.config = node.config();
        this.env = node.env();
        this.configs = new EffectiveBrokerConfigs(config);
        this.quorum = quorum;
        this.channels = channels;
        this.gateway = new ReplicaGateway(channels.partitions(), node.mailbox());
        this.loading = new CompletionCounter(2, onRecovered);
        this.data = new DataPlane(env, config, node.directories().data(), quorum::image, node.codecs(), gateway,
                authenticationFailures, loading::oneDone);
        this.storage = new StorageReporter(data.replicas(), node.mailbox());
    }

    /** Recovers the logs of all shards. */
    void recover() {
        node.workers().load(quorum.image(), quorum.appliedOffset(), loading::oneDone);
        data.recovery().start(data.owners());
    }

    /** Opens the listeners without serving clients yet, and registers with the controller. */
    void register(BrokerLifecycle.Listener listener, QuorumObserver observer) {
        serving = new ShardServing(env, config, data, quorum::image,
                new FeatureFacts(quorum::appliedOffset, quorum::kraftVersion), node.mailbox(),
                node.directories().requireClusterId());
        serving.add(adminService(serving.internalTopics()));
        serving.begin(node.admission(), node.workers().gate());
        node.listeners().open(serving.clients(), false);
        BrokerRegistration first = registration();
        lifecycle = new BrokerLifecycle(env, config.nodeId(), channels.lifecycle(), quorum::appliedOffset,
                () -> first.again(registration()), storage, BrokerTiming.of(config.config()), listener);
        observer.registers(config.nodeId(), lifecycle.incarnationId());
        first.beginRun(node.directories().data(), registered(), lifecycle.incarnationId(),
                config.config().getBoolean(BrokerConfigKeys.SEEDLOG_FSYNC_ACKS), () -> {
                    if (!stopping) {
                        channels.whenLifecycleLost(requireLifecycle()::sendHeartbeatNow);
                        quorum.whenLeaderChanges(requireLifecycle()::sendHeartbeatNow);
                        requireLifecycle().start();
                    }
                });
    }

    /**
     * Returns whether the metadata contains this process's registration. Until then, the broker must not lead any
     * partition, because the leader epochs in the metadata belong to an earlier process.
     */
    boolean acceptsRegistration() {
        requireLifecycle().onMetadata(quorum.image());
        BrokerImage self = registered();
        return self != null && self.incarnationId().equals(requireLifecycle().incarnationId());
    }

    /** Starts the leader and follower replicas on all shards, then asks the controller to unfence the broker. */
    void follow() {
        data.start(quorum.image(), node.directories().requireClusterId());
        reportCordonedDirectories();
        limitConnections(quorum.image());
        following = true;
        new DirectoryEpochTimer(env.timers(), node.directories().data(),
                config.config().getLong(BrokerConfigKeys.SEEDLOG_DIRECTORY_EPOCH_INTERVAL_MS),
                requireLifecycle()::directoryEpochsFlushed).start();
        node.workers().follow(quorum, node.listeners().ofClients(), requireServing().localApis(),
                requireLifecycle()::readyToUnfence);
        channels.whenVersionsKnown(this::onControllerVersions);
    }

    /**
     * Passes the active controller's API versions to all shards. The heartbeat that unfences the broker triggers this
     * call, so the versions are known before any client is served.
     */
    private void onControllerVersions(PeerVersions versions) {
        if (versions != controllerVersions && !stopping) {
            controllerVersions = versions;
            requireServing().onControllerVersions(versions);
            node.mailbox().sendToOthers(new ShardControlMessage.ControllerVersions(versions));
        }
    }

    /** Applies committed metadata, unless the node was stopped during startup. */
    void onMetadata(MetadataImage image, MetadataDelta delta) {
        if (!following) {
            return;
        }
        requireLifecycle().onMetadata(image);
        data.onMetadata(image, delta);
        reportCordonedDirectories();
        requireServing().onMetadata(delta);
        node.workers().onMetadata(image, delta, quorum.appliedOffset());
        if (delta.mayHaveUnfenced(config.nodeId())) {
            catchUp.restart();
        }
        if (registered() != null) {
            noteFencing(!image.cluster().isActive(config.nodeId()));
        }
        limitConnections(image);
    }

    private void reportCordonedDirectories() {
        requireLifecycle().directoriesCordoned(data.replicas().directories().cordonedIds());
    }

    private void noteFencing(boolean isFenced) {
        if (serves && !stopping && isFenced) {
            env.probes().hit("broker.fenced");
        }
        if (serves && !stopping && isFenced != fenced) {
            fenced = isFenced;
            env.probes().report(LOG, isFenced ? new NodeEvent.NoticedFencing() : new NodeEvent.NoticedUnfencing());
        }
    }

    private void limitConnections(MetadataImage image) {
        Config current = configs.of(image.configs());
        if (current != limited || image.security().quotas() != quotas) {
            limited = current;
            quotas = image.security().quotas();
            node.admission().limits(NodeListeners.limits(config, current),
                    ConnectionRateLimits.of(config, current, quotas));
        }
    }

    /** Serves clients on all shards. */
    void serve() {
        serves = true;
        requireServing().clients().serve();
        node.workers().serve();
    }

    /** A log directory of this node is offline. */
    void onDirectoryOffline(LogDirectory directory) {
        data.replicas().directoryOffline(directory);
    }

    /** Tells the controller which log directories are offline. */
    void reportOfflineDirectories() {
        if (lifecycle != null) {
            lifecycle.directoriesOffline(node.directories().offline());
        }
    }

    /** Handles a message from another shard. */
    void onMessage(int from, ShardMessage message) {
        if (message instanceof ShardControlMessage.AskController asked) {
            gateway.onMail(from, asked);
        } else if (message instanceof ShardControlMessage.LogsMeasured measured) {
            storage.onSizes(measured.sizes());
        } else {
            Invariant.check(serving != null && serving.onMessage(from, message), "broker-shard-mail",
                    "request to a shard that is not ready");
        }
    }

    /** Writes the records appended in this event loop iteration, and completes the requests waiting for them. */
    void writeRecords() {
        data.endTurn();
    }

    /** Sends the responses produced in this event loop iteration. */
    void sendResponses() {
        if (serving != null) {
            serving.endTurn();
        }
    }

    /** Called after this event loop iteration's messages to other shards have been sent or queued. */
    void mailLeft() {
        if (serving != null) {
            serving.mailLeft();
        }
    }

    /**
     * Starts a controlled shutdown.
     *
     * @return false if this broker never registered, or controlled.shutdown.enable is false
     */
    boolean beginShutdown() {
        stopping = true;
        if (lifecycle == null || !config.config().getBoolean(BrokerConfigKeys.CONTROLLED_SHUTDOWN_ENABLE)) {
            return false;
        }
        lifecycle.beginShutdown();
        return true;
    }

    /** Stops the heartbeats. */
    void stopHeartbeats() {
        if (lifecycle != null) {
            lifecycle.stop();
        }
    }

    /** Closes client connections and stops the replicas. The caller closes the logs afterwards. */
    void close() {
        if (serving != null) {
            serving.close();
        }
        data.stop();
    }

    /** Reports this shard's partition and request metrics. */
    void report(MetricReport report) {
        data.report(report);
        NodeMetrics.reportCordons(data.replicas().directories(), report);
        node.admission().report(report);
        if (serving != null) {
            serving.report(report);
        }
    }

    /** Whether the broker serves its clients, is not fenced, and has rejoined its ISRs. */
    boolean isReady() {
        BrokerImage self = registered();
        return serves && !stopping && self != null && self.isActive()
                && catchUp.isComplete(quorum.image(), self, !node.directories().offline().isEmpty());
    }

    /** The broker epoch, or -1 if the broker has not registered. */
    long brokerEpoch() {
        return lifecycle == null ? NO_EPOCH : lifecycle.brokerEpoch();
    }

    /** The reason why recovery or registration is not complete. */
    String waitingFor() {
        return lifecycle == null ? "logs to be loaded, which requires reading all data that a crash may have"
                + " corrupted: " + data.recovery().progress() + "; other shards still loading: " + node.workers().left()
                : lifecycle.waitingFor() + "; " + quorum.controllerReport();
    }

    private AdminService adminService(List<CoordinatorTopic> internalTopics) {
        ClusterIdentity cluster = new ClusterIdentity(node.directories().requireClusterId(), config.nodeId());
        ListenerChangeGate gate = new ListenerChangeGate(channels.requests(), config, env, quorum::image);
        AdminApis apis = new AdminApis(ProcessRole.BROKER, config, cluster, quorum, gate,
                new BrokerLoggers(node.logLevels(), config.nodeId()), data.turnBudget());
        return new AdminService(apis, config.config(), cluster, quorum, gate, env.timers(), internalTopics,
                requireNonNull(serving).audit());
    }

    private BrokerRegistration registration() {
        return BrokerRegistration.of(node, data.replicas(), quorum.image());
    }

    /** This broker in the committed metadata; null if it is not registered. */
    private @Nullable BrokerImage registered() {
        return quorum.image().cluster().broker(config.nodeId());
    }

    /** Returns the lifecycle manager. {@link #register} must have been called. */
    private BrokerLifecycle requireLifecycle() {
        return requireNonNull(lifecycle);
    }

    /** Returns this shard's request handling. {@link #register} must have been called. */
    private ShardServing requireServing() {
        return requireNonNull(serving);
    }
}
