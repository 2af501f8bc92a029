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
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.quorum.raft.RaftDriver;
import dev.seedlog.quorum.raft.RaftListener;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.quorum.storage.QuorumSettings;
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
 * The entry point to the metadata quorum for the rest of the node. It connects three components:
 * <ul>
 * <li>{@link RaftDriver} replicates the metadata log.
 * <li>{@link MetadataLoader} turns committed records into metadata images.
 * <li>{@link ControllerHost}, present only on controller nodes, runs the controller while this node is the leader.
 * </ul>
 *
 * <p>Each commit is delivered to the metadata listeners first and to the controller second. By the time the controller
 * responds to a request, the local metadata image therefore already reflects the change.
 */
public final class MetadataQuorum implements ControllerLocation {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataQuorum.class);

    private final ShardEnv env;
    private final BatchBuilder builder;
    private final RecordReader recordReader;
    private final RaftDriver driver;
    private final MetadataLoader loader;
    private final ClusterPartitionMetrics partitionMetrics;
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
        this.partitionMetrics = new ClusterPartitionMetrics(env.clock());
        this.loader = new MetadataLoader(env, driver, builder, recordReader, observer, SupportedFeatures.CURRENT,
                (image, delta) -> {
                    // Skip the first image after startup: earlier controllers have already logged its changes.
                    if (leads() && !delta.before().isEmpty()) {
                        MetadataChangeLog.write(delta, env.probes());
                    }
                    partitionMetrics.count(delta);
                    listeners.metadata().onMetadata(image, delta);
                    onMetadataChange.forEach(Runnable::run);
                });
        this.onFatal = listeners.onFatal();
    }

    /**
     * Attaches this node's controller, which runs while the node leads the quorum. Call before {@link #start}.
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
     * @param hasPartitions whether this node stores partition logs; if so, a voter without metadata will not bootstrap
     *     a new cluster
     */
    public void start(boolean hasPartitions) {
        driver.start(hasPartitions);
    }

    /** Writes the records appended during this event loop iteration and requests a flush. */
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

    ClusterPartitionMetrics partitionMetrics() {
        return partitionMetrics;
    }

    /** The controller of this node, if it has the role. */
    Optional<ControllerHost> controller() {
        return controller;
    }

    /** The leader of the quorum, or -1. */
    @Override
    public int leaderId() {
        return driver.quorumState().leaderId();
    }

    /** Whether this node leads the quorum. Only controllers can. */
    public boolean leads() {
        return driver.leads();
    }

    /** Returns whether this node has every record that was committed when it started, and is not repairing its log. */
    public boolean isCaughtUp() {
        return driver.caughtUp() && !driver.isUnderRepair();
    }

    /** Returns whether this node is the active controller and so has applied all of its predecessors' commits. */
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

    @Override
    public String clusterId() {
        return driver.settings().clusterId();
    }

    /** Explains to the operator why this node has no metadata, and what to do. */
    public String waitingFor() {
        return new QuorumReport(driver).waitingFor();
    }

    /** Describes the active controller for use in log messages. */
    public String controllerReport() {
        return new QuorumReport(driver).leader();
    }

    /** Registers a callback that runs when the quorum elects a new leader or loses its leader. */
    public void whenLeaderChanges(Runnable action) {
        onLeaderChange.add(action);
    }

    /** Adds a callback for new metadata. It is called after all listeners. */
    public void whenMetadataChanges(Runnable action) {
        onMetadataChange.add(action);
    }

    /** Returns the quorum state, or null if this node is not the leader. Times come from {@link RaftDriver#clock()}. */
    public @Nullable QuorumDescription describe() {
        return driver.describe();
    }

    /** The instrumentation probes of the shard that runs the quorum. */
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
