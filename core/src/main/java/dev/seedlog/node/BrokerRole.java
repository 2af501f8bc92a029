package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.Listener;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.forwarding.ControllerChannels;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.shard.ControlServing;
import dev.seedlog.node.shard.NodeMetrics;
import dev.seedlog.node.shard.ReplicaGateway;
import dev.seedlog.node.shard.ShardControlMessage;
import dev.seedlog.node.shard.ShardServing;
import dev.seedlog.node.shard.StorageReporter;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.request.TurnBudget;
import dev.seedlog.server.admin.AdminApis;
import dev.seedlog.server.admin.AdminService;
import dev.seedlog.server.admission.ConnectionRateLimits;
import dev.seedlog.server.audit.AuditLog;
import dev.seedlog.server.config.BrokerLoggers;
import dev.seedlog.server.config.EffectiveBrokerConfigs;
import dev.seedlog.server.service.ClusterIdentity;
import dev.seedlog.wire.frame.PeerVersions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the broker side of a node: partition replicas, client connections and registration with the controller.
 *
 * <p>Once the metadata is loaded, {@link ControlLoop} starts the broker in four steps:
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
    private final NewClusterGate newCluster;
    private final ReplicaGateway gateway;
    private final LogDirectories directories;
    private final StorageReporter storage;
    private final CatchUp catchUp = new CatchUp();
    /** Handles metadata and admin requests. Null until the logs are recovered. */
    private @Nullable ControlServing serving;
    /** Sends the registration and heartbeats. Null until the logs are recovered. */
    private @Nullable BrokerLifecycle lifecycle;
    /** Null until the shards have started their replicas. */
    private @Nullable StallHandler stalls;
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

    BrokerRole(NodeParts node, MetadataQuorum quorum, ControllerChannels channels) {
        this.node = node;
        this.config = node.config();
        this.env = node.env();
        this.configs = new EffectiveBrokerConfigs(config);
        this.quorum = quorum;
        this.channels = channels;
        this.newCluster = new NewClusterGate(channels.requests(), env, config);
        this.gateway = new ReplicaGateway(channels.partitions(), node.mailbox());
        this.directories = new LogDirectories(node.directories().data());
        this.storage = new StorageReporter(node.mailbox());
    }

    /** Recovers the logs of all shards. */
    void recover(Runnable done) {
        node.workers().load(quorum.image(), quorum.appliedOffset(), done);
    }

    /** Opens the listeners without serving clients yet, and registers with the controller. */
    void register(BrokerLifecycle.Listener listener, QuorumObserver observer) {
        serving =
                new ControlServing(env, config, quorum::image, node.mailbox(), node.workers().gate(), node.scheduler(),
                        this::adminService);
        node.listeners().openForBroker();
        BrokerRegistration first = registration();
        lifecycle = new BrokerLifecycle(env, config.nodeId(), channels.lifecycle(), quorum::appliedOffset,
                () -> first.again(registration()), storage, BrokerTiming.of(config.config()), listener);
        lifecycle.whenSendingHeartbeat(() -> observer.sendsHeartbeat(config.nodeId()));
        observer.registers(config.nodeId(), lifecycle.incarnationId());
        new RegistrationMarkers(first, node.directories().data(), registered(), lifecycle.incarnationId(),
                config.config().getBoolean(BrokerConfigKeys.SEEDLOG_FSYNC_ACKS), this::startLifecycle).write();
    }

    private void startLifecycle() {
        if (!stopping) {
            channels.whenLifecycleLost(requireLifecycle()::sendHeartbeatNow);
            quorum.whenLeaderChanges(requireLifecycle()::sendHeartbeatNow);
            requireLifecycle().start();
        }
    }

    /**
     * Returns whether the metadata contains this process's registration. Until then, the broker must not lead any
     * partition, because the leader epochs in the metadata belong to an earlier process.
     */
    boolean acceptsRegistration() {
        requireLifecycle().onMetadata(quorum.image());
        newCluster.onMetadata(quorum.image());
        BrokerImage self = registered();
        return self != null && self.incarnationId().equals(requireLifecycle().incarnationId());
    }

    /** Starts the leader and follower replicas on all shards, then asks the controller to unfence the broker. */
    void follow() {
        reportCordonedDirectories();
        limitConnections(quorum.image());
        following = true;
        new DirectoryEpochTimer(env.timers(), node.directories().data(),
                config.config().getLong(BrokerConfigKeys.SEEDLOG_DIRECTORY_EPOCH_INTERVAL_MS),
                requireLifecycle()::directoryEpochsFlushed).start();
        node.workers().follow(quorum, node.listeners().ofClients(), requireServing().apis(), () -> {
            stalls = new StallHandler(node, requireLifecycle(), quorum.image());
            requireLifecycle().readyToUnfence();
        });
        channels.whenVersionsKnown(this::onControllerVersions);
    }

    /**
     * Passes the active controller's API versions to all shards. The heartbeat that unfences the broker triggers this
     * call, so the versions are known before any client is served.
     */
    private void onControllerVersions(PeerVersions versions) {
        if (versions != controllerVersions && !stopping) {
            controllerVersions = versions;
            node.mailbox().sendToOthers(new ShardControlMessage.ControllerVersions(versions));
        }
    }

    /** Applies committed metadata, unless the node was stopped during startup. */
    void onMetadata(MetadataImage image, MetadataDelta delta) {
        if (!following) {
            return;
        }
        requireLifecycle().onMetadata(image);
        newCluster.onMetadata(image);
        reportCordonedDirectories();
        node.workers().onMetadata(image, delta, quorum.appliedOffset());
        if (stalls != null) {
            stalls.onMetadata(delta);
        }
        if (delta.mayHaveUnfenced(config.nodeId())) {
            catchUp.restart();
        }
        if (registered() != null) {
            noteFencing(!image.cluster().isActive(config.nodeId()));
        }
        limitConnections(image);
    }

    private void reportCordonedDirectories() {
        directories.configure(configs.of(quorum.image().configs()));
        requireLifecycle().directoriesCordoned(directories.cordonedIds());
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
        node.workers().serve();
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
        } else if (message instanceof ShardControlMessage.DiskUsage measured) {
            storage.onUsage(measured.usage());
        } else if (message instanceof ShardControlMessage.Unreachable unreachable) {
            requireLifecycle().reachability().onUnreachable(from, unreachable.brokerIds());
        } else if (message instanceof ShardControlMessage.FlushRequired required) {
            requireNonNull(stalls).onFlushRequired(required.path());
        } else if (message instanceof ShardControlMessage.Reached reached) {
            requireLifecycle().reachability().onReached(reached.brokerId(), reached.brokerEpoch());
        } else {
            Invariant.check(serving != null && serving.onMessage(from, message), "broker-shard-mail",
                    "request to a shard that is not ready");
        }
    }

    void endTurn() {
        if (serving != null) {
            serving.endTurn();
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

    /** Stops accepting connections and handling requests. */
    void close() {
        if (serving != null) {
            serving.close();
        }
        node.listeners().brokerListeners().forEach(Listener::close);
    }

    void report(MetricReport report) {
        NodeMetrics.reportCordons(directories, report);
        node.admission().report(report);
        if (serving != null) {
            serving.report(report);
        }
        if (stalls != null) {
            stalls.report(report);
        }
    }

    /**
     * The reason why a serving broker is not ready. A ready broker is neither stalled nor fenced, has rejoined its
     * ISRs, and is reachable.
     */
    Optional<String> whyNotReady() {
        if (stalls == null || stalls.isStalled()) {
            return Optional.of("a shard is not responding; check the broker's disks");
        }
        BrokerImage self = registered();
        if (self == null || !self.isActive()) {
            return Optional.of("the broker is fenced; check its connection to the controllers");
        }
        int lagging = catchUp.awaitedReplicas(quorum.image(), self, !node.directories().offline().isEmpty());
        if (lagging > 0) {
            return Optional.of(lagging + " replica(s) of the broker have not rejoined the ISR");
        }
        return requireLifecycle().reachability().whyNotReady();
    }

    /** The broker epoch, or -1 if the broker has not registered. */
    long brokerEpoch() {
        return lifecycle == null ? NO_EPOCH : lifecycle.brokerEpoch();
    }

    /** The reason why recovery or registration is not complete. */
    String waitingFor() {
        return lifecycle == null ? "logs to be loaded, which requires reading all data that a crash may have"
                + " corrupted: " + node.workers().loadProgress()
                : lifecycle.waitingFor() + "; " + quorum.controllerReport();
    }

    private AdminService adminService(TurnBudget turns, AuditLog audit) {
        ClusterIdentity cluster = new ClusterIdentity(node.directories().requireClusterId(), config.nodeId());
        ListenerChangeGate gate = new ListenerChangeGate(newCluster, config, env, quorum::image);
        AdminApis apis = new AdminApis(ProcessRole.BROKER, config, cluster, quorum, gate,
                new BrokerLoggers(node.logLevels(), config.nodeId()), turns);
        return new AdminService(apis, config.config(), cluster, quorum, gate, env.timers(),
                ShardServing.internalTopics(config.config()), audit);
    }

    private BrokerRegistration registration() {
        return BrokerRegistration.of(node, quorum.image());
    }

    /** This broker in the committed metadata; null if it is not registered. */
    private @Nullable BrokerImage registered() {
        return quorum.image().cluster().broker(config.nodeId());
    }

    /** Returns the lifecycle manager. {@link #register} must have been called. */
    private BrokerLifecycle requireLifecycle() {
        return requireNonNull(lifecycle);
    }

    /** Returns the request handling. {@link #register} must have been called. */
    private ControlServing requireServing() {
        return requireNonNull(serving);
    }
}
