package dev.seedlog.quorum;

import dev.seedlog.base.HostPort;
import dev.seedlog.controller.Controller;
import dev.seedlog.env.Probes;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.forwarding.ControllerGateway;
import dev.seedlog.forwarding.ControllerLocation;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.SupportedFeatures;
import dev.seedlog.raft.QuorumDescription;
import dev.seedlog.raft.RaftRole;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part of the metadata quorum: its replica of the log, the committed metadata, and the controller if it has
 * the role. Metadata listeners are called before the controller responds.
 */
public final class MetadataQuorum implements ControllerLocation {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataQuorum.class);
    private static final Logger CHANGES = LoggerFactory.getLogger(ClusterChanges.class);

    private final ShardEnv env;
    private final BatchBuilder builder;
    private final RecordReader recordReader;
    private final RaftDriver driver;
    private final MetadataLoader loader;
    private final ElectionMetrics elections;
    private final Consumer<String> onFatal;
    private final List<Runnable> onLeaderChange = new ArrayList<>();
    private final List<Runnable> onMetadataChange = new ArrayList<>();
    private Optional<ControllerHost> controller = Optional.empty();

    /**
     * The callbacks of the quorum.
     *
     * @param metadata receives committed metadata
     * @param onFatal called at most once, with the reason why the node cannot continue
     */
    public record Listeners(MetadataListener metadata, Consumer<String> onFatal) {
    }

    /**
     * @param directory the metadata log directory, which is open
     */
    public MetadataQuorum(ShardEnv env, LogDirectory directory, QuorumSettings settings, Codecs codecs,
            QuorumObserver observer,
            Listeners listeners) {
        this.env = env;
        this.builder = new BatchBuilder(codecs);
        this.recordReader = new RecordReader(codecs);
        this.driver = new RaftDriver(env, directory, settings, builder, recordReader, observer, new Events());
        this.elections = new ElectionMetrics(env.clock());
        this.loader = new MetadataLoader(env, driver, builder, recordReader, observer, SupportedFeatures.CURRENT,
                (image, delta) -> {
                    // The first image after the start has what earlier controllers have logged.
                    if (leads() && !delta.before().isEmpty()) {
                        ClusterChanges.forEachChange(delta, change -> env.probes().report(CHANGES, change));
                    }
                    elections.count(delta);
                    listeners.metadata().onMetadata(image, delta);
                    onMetadataChange.forEach(Runnable::run);
                });
        this.onFatal = listeners.onFatal();
    }

    /**
     * Adds the controller of this node, before the start. It decides while this node leads the quorum.
     *
     * @param lingerNanos {@code controller.quorum.append.linger.ms}
     */
    public ControllerHost addController(Controller machine, long lingerNanos) {
        machine.shareQuorumWith(new QuorumVoters(driver, this::kraftVersion));
        ControllerHost host = new ControllerHost(env, driver, builder, recordReader, machine, lingerNanos);
        controller = Optional.of(host);
        return host;
    }

    /**
     * Opens the log and loads committed metadata.
     *
     * @param hasPartitions whether this node has other logs; as a voter without metadata, it then founds no cluster
     */
    public void start(boolean hasPartitions) {
        driver.start(hasPartitions);
    }

    /** Writes the appends of this turn and requests a flush. */
    public void endTurn() {
        driver.endTurn();
    }

    /** The metadata log directory went offline. */
    public void directoryOffline(LogDirectoryOffline reason) {
        driver.directoryOffline(reason);
    }

    /** Resigns if this node leads, and calls {@code done} when another node can take over. The log stays open. */
    public void shutdown(long timeoutNanos, Runnable done) {
        driver.shutdown(timeoutNanos, () -> {
            loader.stop();
            controller.ifPresent(ControllerHost::end);
            done.run();
        });
    }

    /** The driver of this node's replica. */
    public RaftDriver driver() {
        return driver;
    }

    @Override
    public MetadataImage image() {
        return loader.image();
    }

    /** The offset of the last record in the committed metadata, or -1. */
    public long appliedOffset() {
        return loader.appliedOffset();
    }

    /** The kraft.version: 1 with dynamic voters. */
    public int kraftVersion() {
        return driver.controls().lastVersion();
    }

    /** Whether {@code controller.quorum.voters} is set without effect, because the voters are in the log (KIP-853). */
    boolean ignoresStaticVoters() {
        return kraftVersion() > 0 && driver.settings().staticVoters().size() > 0;
    }

    MetadataLoader loader() {
        return loader;
    }

    ElectionMetrics elections() {
        return elections;
    }

    /** The controller of this node, if it has the role. */
    Optional<ControllerHost> controller() {
        return controller;
    }

    /** The leader of the quorum, or -1. */
    public int leaderId() {
        return driver.quorumState().leaderId();
    }

    /** Whether this node leads the quorum. Only controllers can. */
    public boolean leads() {
        return driver.leads();
    }

    /** Whether this node has all that was committed when it started, and its log needs no repair. */
    public boolean isCaughtUp() {
        return driver.caughtUp() && !driver.isUnderRepair();
    }

    /** Whether this node is the active controller, which has applied everything that earlier ones have committed. */
    public boolean isActive() {
        return controller.isPresent() && controller.get().isActive();
    }

    @Override
    public Optional<ControllerGateway> localController() {
        return leads() ? controller.map(host -> host) : Optional.empty();
    }

    @Override
    public @Nullable HostPort remoteAddress() {
        return leads() ? null : driver.leaderAddress();
    }

    /** Explains to the operator why this node has no metadata, and what to do. */
    public String waitingFor() {
        return new QuorumReport(driver).waitingFor();
    }

    /** Describes the active controller, for the log. */
    public String controllerReport() {
        return new QuorumReport(driver).leader();
    }

    /** Adds a callback for new leaders, and for the loss of the leader. */
    public void whenLeaderChanges(Runnable action) {
        onLeaderChange.add(action);
    }

    /** Adds a callback for new metadata. It is called after all listeners. */
    public void whenMetadataChanges(Runnable action) {
        onMetadataChange.add(action);
    }

    /** The state of the quorum, with times of {@link RaftDriver#clock()}; null if this node is not the leader. */
    public @Nullable QuorumDescription describe() {
        return driver.describe();
    }

    /** The probes of its shard. */
    public Probes probes() {
        return env.probes();
    }

    /** Forwards the replica's events in a fixed order: metadata listeners before the controller. */
    private final class Events implements RaftListener {
        @Override
        public void onLoadSnapshot(SnapshotId id) {
            loader.load(id);
        }

        @Override
        public void checkSnapshot(SnapshotId id, List<MetadataRecord> records) {
            loader.check(id, records);
        }

        @Override
        public void onCommitted(long highWatermark) {
            loader.committed(highWatermark);
            controller.ifPresent(host -> host.committed(highWatermark));
        }

        @Override
        public void onRole(RaftRole role, int epoch, int leaderId) {
            env.probes().report(LOG, role == RaftRole.LEADER ? new QuorumEvent.Elected(leaderId, epoch)
                    : new QuorumEvent.ChangedRole(role, epoch, leaderId));
            controller.ifPresent(host -> host.onRole(role, epoch, leaderId));
            onLeaderChange.forEach(Runnable::run);
        }

        @Override
        public void onFatal(String why) {
            loader.stop();
            controller.ifPresent(ControllerHost::end);
            onFatal.accept(why);
        }
    }
}
