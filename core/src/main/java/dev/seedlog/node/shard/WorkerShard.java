package dev.seedlog.node.shard;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.log.config.CheckpointIntervals;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.node.clock.ClusterClock;
import dev.seedlog.node.startup.NodeLimits;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.server.pipeline.ApiDefinition;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.FeatureFacts;
import dev.seedlog.server.shard.ShardMailbox;
import dev.seedlog.wire.Api;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one of a node's shards (single-threaded event loops). Each worker hosts a subset of the broker's
 * partitions, coordinators and client connections.
 *
 * <p>Node-wide state stays on the control loop ({@code ControlLoop}), which sends {@link ShardControlMessage}s to
 * deliver metadata and to move the worker through its lifecycle ({@link WorkerState}). The worker in turn relies on the
 * control loop to contact the controller, write checkpoints and enforce connection limits.
 */
public final class WorkerShard implements ShardProgram {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerShard.class);

    private final NodeConfig config;
    private final ShardEnv env;
    private final ClusterClock clock;
    private final NodeControl control;
    private final Codecs codecs;
    private final ShardMailbox mailbox;
    private final WorkerAdmission admission;
    private final WorkerReplicaRequests controller;
    private final AuthenticationFailures authenticationFailures;
    private WorkerState state = WorkerState.NEW;
    /** The latest metadata image received from the control loop. */
    private MetadataImage image = MetadataImage.EMPTY;
    /** The last metadata offset reflected in {@link #image}, or -1. */
    private long metadataOffset = -1;
    /** This shard's view of the log directories. Null before the LOADING state. */
    private @Nullable SharedDirectories directories;
    /** This shard's partitions. Null before the LOADING state. */
    private @Nullable DataPlane data;
    /** Handles client requests. Null before the FOLLOWING state. */
    private @Nullable ShardServing serving;
    /** Null before the FOLLOWING state, and on all shards except shard 0. */
    private @Nullable DirectoryUpkeep upkeep;
    /** The number of shards that have not yet replied to this shard's Flush message. */
    private int unflushed;

    public WorkerShard(NodeConfig config, CodecInstances instances, ShardEnv env, ClusterClock clock,
            NodeControl control) {
        this.config = config;
        this.env = env;
        this.clock = clock;
        this.control = control;
        this.codecs = NodeLimits.codecs(env, instances);
        this.mailbox = new ShardMailbox(env.shards(), this::onMessage);
        this.admission = new WorkerAdmission(mailbox);
        this.controller = new WorkerReplicaRequests(mailbox);
        this.authenticationFailures = new AuthenticationFailures(env.clock());
    }

    /** The definition of an API that this shard serves to clients, or null. Test clusters use it to inject errors. */
    public @Nullable ApiDefinition<?> definitionOf(Api api) {
        ApiTable.Row<?> row = serving == null ? null : serving.apis().find(api);
        return row == null ? null : row.definition();
    }

    @Override
    public void start() {
        // Nothing to do until the control loop sends Load.
    }

    @Override
    public void onMail(int fromShard, ShardMessage message) {
        mailbox.onMail(fromShard, message);
    }

    private void onMessage(int from, ShardMessage message) {
        if (message instanceof ShardControlMessage mail) {
            onControl(from, mail);
        } else {
            // No shard serves clients until all shards have applied the metadata.
            Invariant.check(serving != null && serving.onMessage(from, message), "broker-shard-mail",
                    "request to a shard that is not ready");
        }
    }

    private void onControl(int from, ShardControlMessage mail) {
        if (mail instanceof ShardControlMessage.Close) {
            close();
        } else if (mail instanceof ShardControlMessage.FlushResponses) {
            flushResponses();
        } else if (mail instanceof ShardControlMessage.Flush) {
            mailbox.send(from, new ShardControlMessage.Flushed());
        } else if (mail instanceof ShardControlMessage.Flushed) {
            oneFlushed();
        } else if (state == WorkerState.CLOSING && !(mail instanceof ShardControlMessage.Checkpointed)
                && !(mail instanceof ShardControlMessage.Offline)) {
            return;
        } else if (mail instanceof ShardControlMessage.Load load) {
            load(load);
        } else if (mail instanceof ShardControlMessage.Follow follow) {
            follow(follow);
        } else if (mail instanceof ShardControlMessage.Changed changed) {
            image = changed.image();
            metadataOffset = changed.offset();
            requireData().onMetadata(changed.image(), changed.delta());
            requireServing().onMetadata(changed.delta());
            sendToControlLoop(new ShardControlMessage.Applied(changed.number()));
        } else if (mail instanceof ShardControlMessage.ControllerVersions active) {
            requireServing().onControllerVersions(active.versions());
        } else if (mail instanceof ShardControlMessage.ClocksChanged changed) {
            clock.follow(changed.times());
        } else if (mail instanceof ShardControlMessage.MeasureLogs) {
            sendToControlLoop(new ShardControlMessage.LogsMeasured(
                    StorageReporter.sizesOf(requireData().replicas(), env.faults())));
        } else if (mail instanceof ShardControlMessage.Serve) {
            become(WorkerState.SERVING);
            requireServing().clients().serve();
        } else if (mail instanceof ShardControlMessage.Admitted admitted) {
            admission.onMail(admitted);
        } else if (mail instanceof ShardControlMessage.ControllerResponse said) {
            controller.onMail(said);
        } else if (mail instanceof ShardControlMessage.Authenticated result) {
            authenticationFailures.record(result.address(), result.failure());
        } else if (mail instanceof ShardControlMessage.DirectoriesStalled stalled) {
            requireData().conditions().setStalledDirectories(stalled.paths());
            stalled.paths().stream().filter(requireData().conditions()::isFlushRequiredIn)
                    .forEach(path -> sendToControlLoop(new ShardControlMessage.FlushRequired(path)));
        } else if (directories != null) {
            directories.onMail(mail);
        }
    }

    private void load(ShardControlMessage.Load load) {
        become(WorkerState.LOADING);
        image = load.image();
        metadataOffset = load.offset();
        directories = new SharedDirectories(env, mailbox, load.directories(),
                NodeLimits.of(env, config).ofDirectory(env.shards().count()), CheckpointIntervals.of(config.config()),
                (share, reason) -> {
                    if (data != null) {
                        data.replicas().directoryOffline(share);
                    }
                });
        data = new DataPlane(env, config, directories.all(), () -> image, codecs, controller,
                authenticationFailures, this::loaded);
        data.recovery().start(data.owners());
        reportProgress();
    }

    private void reportProgress() {
        if (state == WorkerState.LOADING) {
            sendToControlLoop(new ShardControlMessage.LoadProgress(requireData().recovery().progress()));
            env.timers().create("load progress", this::reportProgress).startIn(Nanos.ofSeconds(1));
        }
    }

    private void loaded() {
        if (state == WorkerState.LOADING) {
            become(WorkerState.LOADED);
            sendToControlLoop(new ShardControlMessage.Loaded());
        }
    }

    private void follow(ShardControlMessage.Follow follow) {
        become(WorkerState.FOLLOWING);
        image = follow.image();
        metadataOffset = follow.offset();
        FeatureFacts features = new FeatureFacts(() -> metadataOffset, follow::kraftVersion);
        serving = new ShardServing(env, config, requireData(), () -> image, features, mailbox, follow.clusterId());
        serving.begin(follow.offers(), admission);
        shareListeners(follow);
        requireData().start(image, follow.clusterId());
        if (mailbox.self() == 0) {
            upkeep = new DirectoryUpkeep(env.timers(), requireNonNull(directories).all(),
                    requireData().replicas().directories(), mailbox);
        }
        sendToControlLoop(new ShardControlMessage.Following());
    }

    private void shareListeners(ShardControlMessage.Follow follow) {
        try {
            follow.listeners().forEach(requireServing().clients()::share);
        } catch (NetworkException e) {
            // The control loop has already closed the listeners because the node is shutting down.
            LOG.debug("{}", e.getMessage());
        }
    }

    /** Asks the other shards to confirm that they have sent the client responses that this shard passed to them. */
    private void flushResponses() {
        unflushed = mailbox.count();
        mailbox.sendToOthers(new ShardControlMessage.Flush());
        oneFlushed();
    }

    private void oneFlushed() {
        if (--unflushed == 0) {
            sendToControlLoop(new ShardControlMessage.ResponsesFlushed());
        }
    }

    private void close() {
        become(WorkerState.CLOSING);
        if (serving != null) {
            serving.close();
        }
        if (data == null) {
            closed();
        } else {
            data.stop();
            requireNonNull(directories).closeCleanly(this::closed);
        }
    }

    private void closed() {
        become(WorkerState.CLOSED);
        sendToControlLoop(new ShardControlMessage.Closed());
        codecs.close();
        control.stopped();
    }

    private void sendToControlLoop(ShardControlMessage mail) {
        mailbox.send(mailbox.controlLoop(), mail);
    }

    @Override
    public void endTurn() {
        if (data != null) {
            data.endTurn();
        }
        if (serving != null) {
            serving.endTurn();
        }
        mailbox.endTurn();
        if (serving != null) {
            serving.mailLeft();
        }
    }

    @Override
    public void report(MetricReport report) {
        if (directories != null) {
            directories.all().forEach(share -> NodeMetrics.reportFlushes(share.flushes(), report));
        }
        if (data != null) {
            data.report(report);
        }
        if (upkeep != null) {
            upkeep.report(report);
        }
        if (serving != null) {
            serving.report(report);
        }
    }

    @Override
    public void stop() {
        // Wait for Close, which the control loop sends after transferring partition leadership.
    }

    private void become(WorkerState next) {
        Invariant.check(state.canBecome(next), "broker-shard-state",
                "shard state changed from " + state + " to " + next);
        state = next;
    }

    /** Returns this shard's partitions. The Load message must have been received. */
    private DataPlane requireData() {
        return requireNonNull(data);
    }

    /** Returns this shard's request handling. The Follow message must have been received. */
    private ShardServing requireServing() {
        return requireNonNull(serving);
    }
}
