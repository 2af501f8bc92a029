package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.forwarding.ControllerChannels;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.BootstrapRecords;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.clock.ClockMonitor;
import dev.seedlog.node.clock.ClusterClock;
import dev.seedlog.node.shard.AuthenticationFailures;
import dev.seedlog.node.shard.ShardControlMessage;
import dev.seedlog.node.startup.StartupChecks;
import dev.seedlog.quorum.ControllerHost;
import dev.seedlog.quorum.MetadataListener;
import dev.seedlog.quorum.MetadataMetrics;
import dev.seedlog.quorum.MetadataQuorum;
import dev.seedlog.quorum.storage.InitialMetadata;
import dev.seedlog.quorum.storage.MetadataBootstrap;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.record.RecordReader;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops a node's {@link MetadataQuorum} and its request channels to the active controller. Both are created
 * only after the log directories are open.
 */
final class NodeQuorum {

    private final NodeParts node;
    private final ShardEnv env;
    private final ClusterClock clock;
    private final NodeConfig config;
    private final QuorumObserver observer;
    private final MetadataListener onMetadata;
    private final Consumer<String> onFatal;
    private final AuthenticationFailures authenticationFailures;
    private List<MetadataRecord> credentials = List.of();
    private @Nullable ShardEnv toControllers;
    private @Nullable MetadataQuorum quorum;
    private @Nullable MetadataMetrics metrics;
    private @Nullable ControllerChannels channels;
    private @Nullable ClockMonitor clocks;
    private @Nullable QuorumAutoJoin autoJoin;

    /** Creates an inactive instance. The quorum is not created until {@code start} is called. */
    NodeQuorum(NodeParts node, ClusterClock clock, QuorumObserver observer, MetadataListener onMetadata,
            Consumer<String> onFatal) {
        this.node = node;
        this.env = node.env();
        this.clock = clock;
        this.config = node.config();
        this.observer = observer;
        this.onMetadata = onMetadata;
        this.onFatal = onFatal;
        this.authenticationFailures = new AuthenticationFailures(env.clock());
        authenticationFailures.listen(
                (address, failure) -> node.mailbox().send(0, new ShardControlMessage.Authenticated(address, failure)));
    }

    /**
     * Checks, before any file is modified, that the stored metadata and the initial SCRAM credentials are readable.
     *
     * @throws IllegalStateException if this node would bootstrap its cluster again without the existing partitions
     */
    void check() {
        if (MetadataBootstrap.isSoleVoter(config)) {
            node.directories().requireNoLostMetadata();
        }
        StartupChecks.requireNone(env.disk(), new RecordReader(node.codecs()), config);
        credentials = InitialMetadata.credentials(config, env.random());
    }

    /** Starts replicating the metadata log on a broker-only node. */
    void start() {
        create(QuorumSettings.of(config, node.directories().requireClusterId(), Endpoints.NONE));
        requireQuorum().start(hasPartitions());
    }

    /** Starts the quorum on a controller node, and then lets the controller role serve requests. */
    void start(ControllerRole role) {
        QuorumSettings settings = QuorumSettings.of(config, node.directories().requireClusterId(), role.endpoints());
        LogDirectory directory = node.directories().metadata();
        MetadataBootstrap.prepare(env, directory, node.codecs(),
                InitialMetadata.atStart(config, settings, directory.requireDirectoryId(), credentials), first -> {
                    create(settings);
                    List<MetadataRecord> all = config.hasTieredStorage() ? BootstrapRecords.withTiering(first) : first;
                    ControllerHost controller = requireQuorum().addController(role.controller(all), lingerNanos());
                    requireQuorum().start(hasPartitions());
                    role.start(requireQuorum(), controller, requireChannels(), settings.endpoints());
                    if (config.config().getBoolean(BrokerConfigKeys.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE)) {
                        autoJoin = new QuorumAutoJoin(env, requireQuorum(), requireChannels().requests(), settings,
                                directory.requireDirectoryId(), config.has(ProcessRole.BROKER));
                        autoJoin.schedule();
                    }
                }, onFatal);
    }

    /**
     * Returns whether existing partitions should prevent bootstrapping a new cluster. This is only checked if the node
     * formats itself from a configured cluster id. Otherwise the operator made the decision by formatting the node.
     */
    private boolean hasPartitions() {
        return config.clusterId().isPresent() && node.directories().hasPartitions();
    }

    private void create(QuorumSettings settings) {
        quorum = new MetadataQuorum(toControllers(), node.directories().metadata(), settings, node.codecs(), observer,
                new MetadataQuorum.Listeners(this::publish, onFatal));
        clocks = new ClockMonitor(env, clock, config.nodeId(), quorum.driver().clocks(),
                times -> node.mailbox().sendToOthers(new ShardControlMessage.ClocksChanged(times)));
        channels = new ControllerChannels(toControllers(), config.nodeId(), quorum,
                config.config().getInt(BrokerConfigKeys.BROKER_SESSION_TIMEOUT_MS), node.scheduler());
        metrics = new MetadataMetrics(quorum, env.clock(), config.has(ProcessRole.BROKER));
        quorum.whenLeaderChanges(channels::locationChanged);
    }

    /** Updates the clocks first, so that the shards know the time before they load their logs. */
    private void publish(MetadataImage image, MetadataDelta delta) {
        requireNonNull(clocks).onNodes(image.cluster(), requireQuorum().driver().voters());
        onMetadata.onMetadata(image, delta);
    }

    /**
     * Returns the controller's linger time, which is 0 unless configured. By default, Kafka delays commands to build
     * larger batches. Seedlog needs no delay, because each flush covers all commands that arrived during the previous
     * flush.
     */
    private long lingerNanos() {
        return config.config().isSet(BrokerConfigKeys.CONTROLLER_QUORUM_APPEND_LINGER_MS)
                ? Nanos.ofMillis(config.config().getInt(BrokerConfigKeys.CONTROLLER_QUORUM_APPEND_LINGER_MS)) : 0;
    }

    /**
     * Returns the environment for connections to controllers. A single instance is shared, because each instance may
     * keep requesting new authentication tokens.
     */
    ShardEnv toControllers() {
        if (toControllers == null) {
            toControllers = authenticationFailures.observe(PeerNetwork.toControllers(env, config));
        }
        return toControllers;
    }

    /** The quorum; null before it has started. */
    @Nullable MetadataQuorum quorum() {
        return quorum;
    }

    /** Reports quorum metrics and, on a controller, cluster metrics. */
    void report(MetricReport report) {
        if (metrics != null) {
            metrics.report(report);
            requireChannels().report(report);
        }
    }

    /** The channels; null before the quorum has started. */
    @Nullable ControllerChannels channels() {
        return channels;
    }

    /** The reason why the metadata is not loaded. */
    String waitingFor() {
        return quorum == null ? "the disk to flush the initial metadata of this cluster" : quorum.waitingFor();
    }

    /** The directory of the metadata log is offline. */
    void directoryOffline(LogDirectoryOffline reason) {
        if (quorum != null) {
            quorum.directoryOffline(reason);
        }
    }

    void endTurn() {
        if (quorum != null) {
            quorum.endTurn();
            requireChannels().endTurn();
        }
    }

    /** Closes the channels. Requests that wait for the controller fail. */
    void closeChannels() {
        if (clocks != null) {
            clocks.stop();
        }
        if (autoJoin != null) {
            autoJoin.stop();
        }
        if (channels != null) {
            channels.close();
        }
    }

    /** Hands over leadership if this node has it, and stops. */
    void shutdown(long timeoutNanos, Runnable done) {
        if (quorum == null) {
            done.run();
        } else {
            quorum.shutdown(timeoutNanos, done);
        }
    }

    /** The channels, which are created with the quorum. */
    private ControllerChannels requireChannels() {
        return requireNonNull(channels);
    }

    /** The quorum, once it has been created. */
    private MetadataQuorum requireQuorum() {
        return requireNonNull(quorum);
    }
}
