package dev.seedlog.node;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.ProcessRole;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.forwarding.ClusterIdLookup;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.clock.ClusterClock;
import dev.seedlog.node.shard.NodeMetrics;
import dev.seedlog.node.shard.ShardControlMessage;
import dev.seedlog.node.shard.WorkerShards;
import dev.seedlog.node.startup.BootState;
import dev.seedlog.node.startup.NodeDirectories;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.node.startup.NodeListeners;
import dev.seedlog.node.startup.NodeTls;
import dev.seedlog.node.startup.StartupReporter;
import dev.seedlog.quorum.storage.MetadataBootstrap;
import dev.seedlog.quorum.storage.MetadataLogOpener;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.request.RequestScheduler;
import dev.seedlog.server.admission.ConnectionCounts;
import dev.seedlog.server.admission.ConnectionRates;
import dev.seedlog.server.quota.QuotaWindows;
import dev.seedlog.server.shard.ShardMailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node's control plane on its own event loop: the metadata quorum, a {@link ControllerRole}, a {@link
 * BrokerRole} or both, and startup and shutdown. Partitions and client connections are on the shards, which are
 * separate event loops, so Raft and heartbeats continue while a data disk blocks a shard.
 *
 * <p>Startup has to wait for the disk, the other shards and the controller without blocking the event loop, so it is a
 * state machine ({@link BootState}) driven by callbacks. A broker determines its cluster id, opens its log directories,
 * loads the metadata, recovers its logs and registers. It serves clients once the metadata shows it as unfenced.
 *
 * <p>Shutdown runs in reverse: the node transfers partition leadership, stops the workers and the quorum, and closes
 * the log directories. {@link ShutdownTimeouts} bounds the time spent waiting for other nodes.
 *
 * <p>Invariants:
 * <ul>
 * <li>The state only moves forward.
 * <li>In each iteration, client requests run after Raft and heartbeats, for a limited time ({@link RequestScheduler}).
 * <li>The log directories are validated before they are modified.
 * <li>The log directories are closed cleanly only after the workers have closed their logs and the quorum has stopped.
 * <li>Between registration and shutdown, this loop blocks only on the metadata log's disk. The one exception is
 *     invalidating the durability marker of a directory that has lost data.
 * </ul>
 */
final class ControlLoop implements ShardProgram, NodeDirectories.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);
    private static final long NO_EPOCH = -1;

    private final NodeConfig config;
    private final QuorumObserver observer;
    private final ShardEnv env;
    private final NodeControl control;
    private final NodeDirectories directories;
    private final NodeListeners listeners;
    private final ShardMailbox mailbox;
    private final WorkerShards others;
    private final NodeParts parts;
    private final NodeQuorum metadata;
    private final StartupReporter startup;
    private final NodeTls tls;
    private final NodeFailure failure;
    private final ShutdownTimeouts stopLimits;
    private final Timer handOverLimit;
    /** The lifecycle state. Changed only by {@link #become}, which validates the transition. */
    private BootState state = BootState.NEW;
    /** Tracks the closing of the log directories during shutdown. Null until then. */
    private @Nullable Closing closing;
    /** Whether controlled shutdown has completed, timed out or been skipped. Ensures that teardown runs once. */
    private boolean handedOver;
    /** Requests the cluster id from the controllers. Null if no lookup was needed. */
    private @Nullable ClusterIdLookup joining;
    /** Empty until the log directories are open, and always empty on a broker-only node. */
    private Optional<ControllerRole> controller = Optional.empty();
    /** Empty until the metadata is loaded, and always empty on a controller-only node. */
    private Optional<BrokerRole> broker = Optional.empty();

    ControlLoop(NodeConfig config, CodecInstances instances, QuorumObserver observer, ShardEnv env,
            ClusterClock clock, NodeControl control) {
        this.observer = observer;
        this.config = config;
        this.env = env;
        this.control = control;
        this.directories = new NodeDirectories(env, config, this);
        this.listeners = new NodeListeners(config, env.network());
        this.mailbox = new ShardMailbox(env.shards(), this::onMessage);
        ConnectionRates admission = new ConnectionRates(env, QuotaWindows.ofClients(config.config()),
                new ConnectionCounts(env.network(),
                        NodeListeners.limits(config, config.config()),
                        NodeLimits.of(env, config).connections(ProcessRole.BROKER)),
                ConnectionRates.BROKER_DELAY_NANOS);
        this.others = new WorkerShards(mailbox, directories, admission);
        this.parts = new NodeParts(config, env, NodeLimits.codecs(env, instances), directories, listeners, others,
                control.logLevels(), RequestScheduler.ofControlLoop(env.clock(), env.timers(), env.probes()));
        this.metadata = new NodeQuorum(parts, clock, observer, this::onMetadata, this::fail);
        this.startup = new StartupReporter(env.clock(), env.timers(), this::waitingFor,
                what -> observer.startWaits(config.nodeId(), what));
        this.tls = new NodeTls(config, env);
        this.failure = new NodeFailure(control, others, env.timers(), metadata::closeChannels);
        this.stopLimits = new ShutdownTimeouts(env.clock(), BrokerTiming.of(config.config()));
        this.handOverLimit = env.timers().create("controlled shutdown", this::handOver);
    }

    @Override
    public void start() {
        failure.guard(() -> {
            MetadataBootstrap.requireFormatted(env.disk(), config);
            tls.start();
            config.plugins().forEach(plugin -> env.network().plugins().load(plugin));
            boolean belongs = directories.identify();
            metadata.check();
            if (belongs || config.clusterId().isPresent()) {
                openDirectories();
            } else if (QuorumSettings.isStandalone(config)) {
                directories.found();
                openDirectories();
            } else {
                become(BootState.JOINING);
                joining = new ClusterIdLookup(metadata.toControllers(),
                        MetadataBootstrap.otherControllers(config), config.nodeId(), this::join);
                joining.start();
            }
            startup.limitTo(config.config().getLong(BrokerConfigKeys.SERVER_MAX_STARTUP_TIME_MS), this::fail);
        });
    }

    private void join(String clusterId) {
        if (state == BootState.JOINING) {
            directories.join(clusterId);
            failure.guard(this::openDirectories);
        }
    }

    private void openDirectories() {
        become(BootState.OPENING_DIRECTORIES);
        LOG.info("Node {} of cluster {}: {}, log directories {}", config.nodeId(), directories.clusterId(),
                config.roles(), config.logDirs());
        observer.identified(directories.requireClusterId());
        config.logDirs().forEach(env.disk()::isolate);
        env.disk().isolate(config.metadataLogDir() + "/" + MetadataLogOpener.PARTITION);
        directories.open();
    }

    @Override
    public void onAllOpen() {
        if (state != BootState.OPENING_DIRECTORIES || failure.hasFailed()) {
            return;
        }
        become(BootState.LOADING_METADATA);
        if (!config.has(ProcessRole.BROKER) || !directories.data().contains(directories.metadata())) {
            directories.metadata().fillBallast();
        }
        failure.guard(() -> {
            if (config.has(ProcessRole.CONTROLLER)) {
                ControllerRole role = new ControllerRole(parts);
                controller = Optional.of(role);
                metadata.start(role);
            } else {
                metadata.start();
            }
        });
    }

    private void onMetadata(MetadataImage image, MetadataDelta delta) {
        tls.onMetadata(image.configs());
        controller.ifPresent(role -> role.onMetadata(image));
        if (state == BootState.LOADING_METADATA) {
            metadataLoaded();
        } else {
            broker.ifPresent(role -> onMetadata(role, image, delta));
        }
    }

    private void metadataLoaded() {
        if (config.has(ProcessRole.BROKER)) {
            failure.guard(this::recoverLogs);
        } else {
            become(BootState.SERVING);
            LOG.info("Serves the quorum at {}", listeners.advertised());
            control.ready(listeners.bootstrap());
        }
    }

    private void recoverLogs() {
        tls.startBroker();
        become(BootState.RECOVERING_LOGS);
        BrokerRole role = new BrokerRole(parts, requireNonNull(metadata.quorum()), requireNonNull(metadata.channels()));
        broker = Optional.of(role);
        role.recover(() -> failure.guard(this::register));
    }

    private void register() {
        if (state == BootState.RECOVERING_LOGS) {
            become(BootState.REGISTERING);
            broker.orElseThrow().register(new Lifecycle(), observer);
        }
    }

    private void onMetadata(BrokerRole role, MetadataImage image, MetadataDelta delta) {
        if (state != BootState.REGISTERING) {
            role.onMetadata(image, delta);
        } else if (role.acceptsRegistration()) {
            become(BootState.UNFENCING);
            role.follow();
            return;
        }
        if (state == BootState.UNFENCING && image.cluster().isActive(config.nodeId())) {
            become(BootState.SERVING);
            // Testcontainers detects readiness by waiting for this phrase from Kafka's broker log.
            LOG.info("Serves clients at {} (Transitioning from RECOVERY to RUNNING)", listeners.advertised());
            role.serve();
            control.ready(listeners.bootstrap());
        }
    }

    @Override
    public void onDirectoryOffline(LogDirectory directory, LogDirectoryOffline reason) {
        env.probes().report(LOG, new NodeEvent.DirectoryOffline(directory.path(), reason.getMessage()));
        others.directoryOffline(directory.path(), reason);
        if (directory.path().equals(config.metadataLogDir())) {
            metadata.directoryOffline(reason);
            fail(String.valueOf(reason.getMessage()));
        } else if (directories.data().stream().noneMatch(each -> each.health().isOnline())) {
            fail("all log directories are offline; last failure: " + reason.getMessage());
        } else if (closing != null) {
            closing.oneClosed();
        } else {
            broker.ifPresent(BrokerRole::reportOfflineDirectories);
        }
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        mailbox.onMail(fromShard, message);
    }

    private void onMessage(int from, ShardMessage message) {
        if (message instanceof ShardControlMessage mail && !(message instanceof ShardControlMessage.AskController)
                && !(message instanceof ShardControlMessage.LogsMeasured)
                && !(message instanceof ShardControlMessage.Unreachable)
                && !(message instanceof ShardControlMessage.Reached)
                && !(message instanceof ShardControlMessage.FlushRequired)
                && !(message instanceof ShardControlMessage.DiskUsage)) {
            others.onMail(from, mail);
        } else {
            broker.orElseThrow().onMessage(from, message);
        }
    }

    @Override
    public void endTurn() {
        parts.scheduler().runQueued();
        metadata.endTurn();
        controller.ifPresent(ControllerRole::endTurn);
        if (joining != null) {
            joining.endTurn();
        }
        broker.ifPresent(BrokerRole::endTurn);
        mailbox.endTurn();
    }

    @Override
    public void report(MetricReport report) {
        broker.ifPresent(role -> role.report(report));
        controller.ifPresent(role -> role.report(report));
        metadata.report(report);
        NodeMetrics.report(state, directories, report);
        if (!config.has(ProcessRole.BROKER) && state == BootState.SERVING) {
            directories.data().forEach(directory -> NodeMetrics.reportSpace(directory, report));
        }
    }

    @Override
    public Optional<String> whyNotReady() {
        if (failure.hasFailed() || state.ordinal() >= BootState.STOPPING.ordinal()) {
            return Optional.of("the node is stopping");
        }
        if (state != BootState.SERVING) {
            return Optional
                    .of("the node is starting" + (state == BootState.NEW ? "" : ", and waits for " + waitingFor()));
        }
        return broker.flatMap(BrokerRole::whyNotReady).or(() -> controller.flatMap(ControllerRole::whyNotReady));
    }

    @Override
    public void stop() {
        if (state.ordinal() >= BootState.STOPPING.ordinal() || failure.hasFailed()) {
            return;
        }
        become(BootState.STOPPING);
        stopLimits.begin();
        if (broker.isPresent() && broker.get().beginShutdown()) {
            handOverLimit.startIn(stopLimits.partitionsNanos());
        } else {
            handOver();
        }
    }

    private void handOver() {
        if (handedOver) {
            return;
        }
        handedOver = true;
        handOverLimit.stop();
        if (joining != null) {
            joining.stop();
        }
        broker.ifPresent(BrokerRole::stopHeartbeats);
        controller.ifPresent(ControllerRole::stop);
        metadata.closeChannels();
        broker.ifPresent(BrokerRole::close);
        CompletionCounter closing = new CompletionCounter(2, this::closeDirectories);
        others.close(closing::oneDone);
        metadata.shutdown(stopLimits.quorumNanos(), closing::oneDone);
    }

    private void closeDirectories() {
        List<LogDirectory> open = new ArrayList<>();
        for (LogDirectory directory : directories.all()) {
            if (directory.state() == LogDirectory.State.OPEN) {
                open.add(directory);
            }
        }
        controller.ifPresent(ControllerRole::close);
        closing = new Closing(open.size());
        long epoch = broker.map(BrokerRole::brokerEpoch).orElse(NO_EPOCH);
        for (LogDirectory directory : open) {
            failure.guard(() -> directory.closeCleanly(epoch, requireNonNull(closing)::oneClosed));
        }
        closing.begin();
    }

    private void fail(String why) {
        failure.fail(why);
    }

    private void become(BootState next) {
        Invariant.check(state.canBecome(next), "broker-boot-state", "boot state changed from " + state + " to " + next);
        LOG.debug("Boot state {}", next);
        state = next;
        startup.onState(next);
    }

    /** Describes what the current startup step is waiting for. */
    private String waitingFor() {
        return switch (state) {
            case JOINING -> requireNonNull(joining).waitingFor();
            case OPENING_DIRECTORIES -> directories.waitingFor();
            case LOADING_METADATA -> metadata.waitingFor();
            default -> broker.orElseThrow().waitingFor();
        };
    }

    /** Handles this broker's unfencing, controlled shutdown and registration failure events. */
    private final class Lifecycle implements BrokerLifecycle.Listener {
        @Override
        public void onUnfenced() {
            LOG.debug("The broker was unfenced");
        }

        @Override
        public void onShutdownReady() {
            handOver();
        }

        @Override
        public void onFatal(String why) {
            fail(why);
        }
    }

    /** Counts the directories that are not closed yet. */
    private final class Closing {
        private int open;
        private boolean started;

        private Closing(int open) {
            this.open = open;
        }

        void oneClosed() {
            open--;
            endIfAllClosed();
        }

        void begin() {
            started = true;
            endIfAllClosed();
        }

        private void endIfAllClosed() {
            if (started && open == 0) {
                become(BootState.STOPPED);
                LOG.info("Stopped cleanly");
                parts.codecs().close();
                control.stopped();
            }
        }
    }
}
