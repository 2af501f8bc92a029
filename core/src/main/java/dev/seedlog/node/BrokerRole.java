package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.NodeConfig;
import dev.seedlog.base.config.ProcessRole;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.forwarding.ControllerChannels;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.QuotaEntity;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.quorum.QuorumObserver;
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
 * The broker role of a node: its partitions, clients, and registration. After the metadata is loaded, {@link NodeShard}
 * calls its steps in this order: recovery, registration, unfencing, serving.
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
    /** Null until the logs are recovered, like the lifecycle. */
    private @Nullable ShardServing serving;
    private @Nullable BrokerLifecycle lifecycle;
    /** The configuration and the quotas that connections were last limited by. */
    private @Nullable Config limited;
    private @Nullable TreePMap<QuotaEntity, TreePMap<String, Double>> quotas;
    private PeerVersions controllerVersions = PeerVersions.CURRENT;
    private boolean following;
    private boolean serves;
    private boolean fenced;
    private boolean stopping;

    /**
     * Prepares the partitions.
     *
     * @param onRecovered called when the logs of all shards are recovered
     */
    BrokerRole(NodeParts node, MetadataQuorum quorum, ControllerChannels channels, RejectedLogins rejectedLogins,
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
                rejectedLogins, loading::oneDone);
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
     * Whether the metadata contains the registration of this process. Before that, no partition is led, because the
     * metadata has leader epochs of an earlier process.
     */
    boolean acceptsRegistration() {
        requireLifecycle().onMetadata(quorum.image());
        BrokerImage self = registered();
        return self != null && self.incarnationId().equals(requireLifecycle().incarnationId());
    }

    /** Starts to lead and follow partitions. When all shards do, asks the controller to unfence the broker. */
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

    /** The heartbeat that unfences the broker calls this before any client is served. */
    private void onControllerVersions(PeerVersions versions) {
        if (versions != controllerVersions && !stopping) {
            controllerVersions = versions;
            requireServing().onControllerVersions(versions);
            node.mailbox().sendToOthers(new ShardControlMessage.ControllerVersions(versions));
        }
    }

    /** Applies committed metadata, unless the node was stopped during its start. */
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

    /** Handles a message of another shard. */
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

    /** Writes what the turn appended, and completes the requests that waited for it. */
    void writeRecords() {
        data.endTurn();
    }

    /** Sends the responses of the turn. */
    void sendResponses() {
        if (serving != null) {
            serving.endTurn();
        }
    }

    /** The messages of the turn have left. */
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

    /** Closes the connections of clients. The logs are closed afterwards. */
    void close() {
        if (serving != null) {
            serving.close();
        }
        data.stop();
    }

    /** Reports the partitions and requests of this shard. */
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

    /** The epoch of the registration; -1 without one. */
    long brokerEpoch() {
        return lifecycle == null ? NO_EPOCH : lifecycle.brokerEpoch();
    }

    /** The reason why recovery or registration is not complete. */
    String waitingFor() {
        return lifecycle == null ? "logs to be loaded, which reads all that a crash may have damaged: "
                + data.recovery().progress() + "; other shards that are not done: " + node.workers().left()
                : lifecycle.waitingFor() + "; " + quorum.controllerReport();
    }

    private AdminService adminService(List<CoordinatorTopic> internalTopics) {
        ClusterIdentity cluster = new ClusterIdentity(node.directories().requireClusterId(), config.nodeId());
        ListenerChangeGate gate = new ListenerChangeGate(channels.requests(), config, env, quorum::image);
        AdminApis apis = new AdminApis(ProcessRole.BROKER, config, cluster, quorum, gate,
                new BrokerLoggers(node.logLevels(), config.nodeId()), data.turnBudget());
        return new AdminService(apis, config.config(), cluster, quorum, gate, env.timers(), internalTopics);
    }

    private BrokerRegistration registration() {
        return BrokerRegistration.of(node, data.replicas(), quorum.image());
    }

    /** This broker in the committed metadata; null if it is not registered. */
    private @Nullable BrokerImage registered() {
        return quorum.image().cluster().broker(config.nodeId());
    }

    /** The lifecycle, once the registration has begun. */
    private BrokerLifecycle requireLifecycle() {
        return requireNonNull(lifecycle);
    }

    /** The serving part, once the registration has begun. */
    private ShardServing requireServing() {
        return requireNonNull(serving);
    }
}
