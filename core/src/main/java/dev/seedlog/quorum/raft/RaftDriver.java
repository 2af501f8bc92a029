package dev.seedlog.quorum.raft;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Invariant;
import dev.seedlog.base.InvariantViolation;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.MetadataReplayException;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.quorum.snapshot.SnapshotStore;
import dev.seedlog.quorum.storage.FormerVoters;
import dev.seedlog.quorum.storage.MetadataLogOpener;
import dev.seedlog.quorum.storage.MetadataLogReader;
import dev.seedlog.quorum.storage.MetadataLogView;
import dev.seedlog.quorum.storage.MetadataRepair;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.quorum.storage.QuorumSettings;
import dev.seedlog.raft.ControlHistory;
import dev.seedlog.raft.QuorumDescription;
import dev.seedlog.raft.QuorumState;
import dev.seedlog.raft.QuorumStateFile;
import dev.seedlog.raft.RaftInput;
import dev.seedlog.raft.RaftKernel;
import dev.seedlog.raft.RaftRequest;
import dev.seedlog.raft.RaftResponse;
import dev.seedlog.raft.RaftRole;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.raft.message.SlicePayload;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's replica of the metadata log by connecting the Raft state machine to the disk, network and clock.
 *
 * <p>{@link RaftKernel} implements KRaft but performs no I/O. The driver turns requests, responses, timeouts and disk
 * completions into kernel inputs. For each input, the kernel returns a list of effects, which {@link RaftEffects}
 * executes. One input and its effects make up a <i>step</i>. For example, {@link #append} on the leader queues a batch,
 * and {@link #endTurn} writes it and requests a flush. The completed flush and the followers' fetches arrive as later
 * inputs. Once a majority has flushed the batch, the driver notifies the {@link RaftListener} of the commit.
 *
 * <p>If the log or a snapshot is corrupt, the driver discards the kernel, quarantines the files and starts a new kernel
 * on an empty log ({@link MetadataRepair}). Corruption is fatal if there is no other voter to fetch from, or if it
 * affects a controller's recorded vote. A failure of the log directory is also fatal.
 *
 * <p>The driver is confined to one shard's event loop thread, and maintains these invariants:
 * <ul>
 * <li>The kernel receives inputs only in the RUNNING state. Inputs in other states are dropped.
 * <li>Steps never nest. An input that is produced during a step is queued ({@link KernelSteps}).
 * <li>Commits and role changes are announced between steps, so the listener may append in response.
 * <li>A repair starts only after the old kernel's quorum state and snapshot writes have finished.
 * </ul>
 */
public final class RaftDriver implements PartitionLog.Listener, RaftEffects.Driver {

    /**
     * The replica lifecycle, normally NEW, OPENING, RUNNING, STOPPED. Corruption leads from OPENING or RUNNING to
     * CORRUPT, and then back to OPENING. STOPPED and FAILED are terminal, and can be reached from any of the other
     * four.
     */
    public enum State {
        /** The replica has not been started. */
        NEW,
        /** The log is being opened. */
        OPENING,
        /** The replica is a member of the quorum. */
        RUNNING,
        /** The log is corrupt. The replica waits for pending writes, then opens an empty log and fetches again. */
        CORRUPT,
        /** The replica has left the quorum. */
        STOPPED,
        /** The log directory failed or contains invalid data. */
        FAILED
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(RaftDriver.class);
    private static final long NO_OFFSET = -1;
    private static final long WRITES_POLL_NANOS = Nanos.ofMillis(10);

    private final ShardEnv env;
    private final LogDirectory directory;
    private final QuorumSettings settings;
    private final BatchBuilder builder;
    private final RecordReader recordReader;
    private final QuorumObserver observer;
    private final RaftListener listener;
    private final KernelSteps steps;
    private final Clock clock;
    private final SnapshotStore snapshots;
    private final Timer repairTimer;
    private final ClusterMembership membership;
    private final PeerClocks clocks;
    private final QuorumPeers peers;
    /** The history of voter sets and kraft.version levels. Rebuilt whenever the log is opened. */
    private ControlHistory controls;
    /** The lifecycle state. Changed only by {@link #become}, which validates the transition. */
    private State state = State.NEW;
    /** The most recent attempt to open the log. Each repair creates a new instance. */
    @LateInit
    private MetadataLogOpener opening;
    /** A description of the most recently detected corruption, or null if none has been detected. */
    private @Nullable String corruption;
    /** The metadata log, or null until it is first opened. Replaced by a repair. */
    private @Nullable PartitionLog log;
    /** Reads batches from the current log. */
    @LateInit
    private MetadataLogReader reader;
    /** Executes the kernel's effects. Created and replaced together with the kernel. */
    private @Nullable RaftEffects effects;
    /** Null until the log is open. After corruption, refers to the old kernel until the new log is open. */
    private @Nullable RaftKernel kernel;
    /** Whether the warning about a node trying to join this standalone node has been logged. */
    private boolean hasRejectedJoin;
    /** Whether partition logs were found at startup, which proves that the cluster is not new. */
    private boolean hasPartitions;
    /** The base offset assigned during the current {@link #append} call, or -1 if nothing was appended. */
    private long appendedAt = NO_OFFSET;
    /** The id of the next append request to the kernel. */
    private long nextHandle;
    /** The completion callback of the shutdown in progress, or null if no shutdown is in progress. */
    private @Nullable Runnable onShutdown;

    /** Creates a replica. The log directory must already be open. */
    public RaftDriver(ShardEnv env, LogDirectory directory, QuorumSettings settings, BatchBuilder builder,
            RecordReader recordReader, QuorumObserver observer,
            RaftListener listener) {
        this.env = env;
        this.directory = directory;
        this.settings = settings;
        this.builder = builder;
        this.recordReader = recordReader;
        this.observer = observer;
        this.listener = listener;
        this.clock = new ElapsedClock(env.clock());
        this.steps = new KernelSteps(env, settings.nodeId(), clock, () -> give(new RaftInput.TimerFired()));
        this.snapshots = new SnapshotStore(env.disk(), MetadataLogOpener.path(directory));
        this.repairTimer = env.timers().create("metadata log repair", () -> guarded(this::beginRepair));
        ConflictingLeaders otherLeaders = new ConflictingLeaders(env.timers(), settings.timeouts(),
                () -> controls.lastVersion() >= ControlHistory.DYNAMIC_VOTERS_VERSION, this::failUnlessLeader);
        this.membership = new ClusterMembership(settings.clusterId(), () -> controls.lastVoters().size(), this::fail);
        this.clocks = new PeerClocks(env.clock(), settings.nodeId());
        this.peers = new QuorumPeers(env, settings, new PeerMessages(settings.listener(), recordReader, clocks),
                this::give, membership, otherLeaders, this::whileRunning);
        this.controls = new ControlHistory(settings.staticVoters());
    }

    /** Reports Raft metrics and peer connection metrics. */
    public void report(MetricReport report) {
        peers.report(report);
        if (effects != null) {
            effects.report(report);
        }
    }

    /** Starts opening the log. The replica joins the quorum asynchronously, once the log is open. */
    public void start(boolean nodeHasPartitions) {
        hasPartitions = nodeHasPartitions;
        beginOpening();
        whileOpening(opening::start);
    }

    private void beginOpening() {
        become(State.OPENING);
        opening =
                new MetadataLogOpener(env, directory, settings.log(), builder, recordReader, this, snapshots,
                        this::onOpen,
                        this::whileOpening);
    }

    /** Runs {@code work} only in the OPENING state. Loading must not continue while shutdown closes the directory. */
    private void whileOpening(Runnable work) {
        if (state == State.OPENING) {
            guarded(work);
        }
    }

    private void onOpen(PartitionLog found) {
        log = found;
        reader = new MetadataLogReader(log);
        KernelRecovery recovery = new KernelRecovery(env, directory, settings, recordReader, snapshots, log);
        controls = recovery.controls(reader);
        String problem = recovery.problemWith(controls);
        if (problem != null) {
            fail(problem);
            return;
        }
        kernel = recovery.kernel(controls);
        peers.open(new HistoryCheck(settings.clusterId(), kernel, new MetadataLogView(log, snapshots),
                new MetadataLogReader(log)));
        if (log.logEndOffset() > 0) {
            membership.onMetadataFound();
        }
        effects =
                new RaftEffects(this, settings, listener, env, builder, recordReader, observer, log, snapshots, peers);
        become(State.RUNNING);
        give(new RaftInput.Start(opening.committedOffset(), MetadataRepair.isPending(env.disk(), log.directory()),
                hasPartitions, FormerVoters.wasSoleVoter(env.disk(), directory, settings)));
    }

    /**
     * Handles corruption by abandoning the kernel and scheduling a repair, if repair is possible. The repair is
     * deferred because the controller may be on the current call stack.
     */
    private void onCorruption(CorruptFileException found) {
        if (state != State.OPENING && state != State.RUNNING) {
            return;
        }
        if (state == State.OPENING) {
            controls = opening.controls();
        }
        if (found.path().endsWith(QuorumStateFile.NAME)) {
            // The vote cannot be restored from another replica.
            fail(found.getMessage() + ". This controller cannot determine its previous vote; " + MetaProperties.ADVICE);
        } else if (!MetadataRepair.hasSource(settings, controls.lastVoters(), state == State.RUNNING)) {
            fail(MetadataRepair.withoutOtherVoter(String.valueOf(found.getMessage())));
        } else if (onShutdown != null) {
            shutdownCompleted();
            runCallbacks();
        } else {
            corruption = found.getMessage();
            become(State.CORRUPT);
            steps.clear();
            leave();
            repairTimer.startIn(0);
            // Write queued batches now: they point into receive buffers that the next event loop iteration reuses.
            directory.turnWrites().writeAll();
        }
    }

    private void beginRepair() {
        assert state == State.CORRUPT : "a repair starts in state " + state;
        if (effects != null) {
            effects.rejectPending();
            listener.onRole(RaftRole.RESIGNED, quorumState().epoch(), -1);
            if (effects.isWriting()) {
                repairTimer.startIn(WRITES_POLL_NANOS);
                return;
            }
        }
        MetadataLogOpener corrupted = opening;
        beginOpening();
        opening.startRepair(corrupted, corruption, controls);
    }

    private void leave() {
        steps.stopTimer();
        repairTimer.stop();
        peers.close();
        if (effects != null) {
            effects.close();
        }
    }

    @Override
    public void give(RaftInput input) {
        if (state == State.RUNNING && steps.add(input)) {
            try {
                guarded(this::step);
                runCallbacks();
            } catch (RuntimeException | StackOverflowError | LinkageError e) {
                throw InvariantViolation.interrupted("a step of the metadata quorum", e);
            }
        }
    }

    private void step() {
        steps.run(requireKernel(), requireEffects(), () -> state == State.RUNNING);
        if (leads()) {
            membership.onLeading();
        }
    }

    @Override
    public void later(Runnable callback) {
        steps.later(callback);
    }

    private void runCallbacks() {
        steps.runCallbacks(callback -> {
            if (state != State.FAILED) {
                guarded(callback);
            }
        });
    }

    /** Writes the records appended in this event loop iteration, then starts the flushes that the kernel requested. */
    public void endTurn() {
        if (state != State.RUNNING) {
            return;
        }
        do {
            directory.turnWrites().writeAll();
            if (directory.health().isOnline()) {
                guarded(requireEffects()::requestFlushes);
                runCallbacks();
            }
            // Repeat if a commit listener appended more records.
        } while (state == State.RUNNING && directory.health().isOnline() && requireEffects().wantsFlush());
        peers.resolveInAdvance(voters());
        peers.releaseFrames();
    }

    /**
     * Appends a batch as the leader of an epoch.
     *
     * @param batch a complete batch of {@code recordCount} records, which must stay valid until the end of the event
     *     loop iteration; this method sets the batch's offset and epoch
     * @return the offset of the first record; -1 if this replica does not lead that epoch
     */
    public long append(int epoch, int recordCount, SlicePayload batch) {
        steps.requireIdle();
        appendedAt = NO_OFFSET;
        give(new RaftInput.ClientAppend(nextHandle++, epoch, recordCount, batch));
        return state == State.RUNNING ? appendedAt : NO_OFFSET;
    }

    @Override
    public void appended(long baseOffset) {
        appendedAt = baseOffset;
    }

    /** Handles a request from another replica. Calls {@code reply} exactly once, unless this replica fails. */
    public void handle(RaftRequest request, RaftReply reply) {
        if (state == State.RUNNING && isJoiningStandaloneNode(request)) {
            reply.reply(new RaftResponse.Rejected(ErrorCode.INVALID_REQUEST), Payload.EMPTY);
        } else if (state == State.RUNNING) {
            give(new RaftInput.RequestReceived(requireEffects().expectReply(reply), request));
        } else {
            reply.reply(new RaftResponse.Rejected(ErrorCode.BROKER_NOT_AVAILABLE), Payload.EMPTY);
        }
    }

    /**
     * Returns whether another node is trying to fetch from this node although it is a sole voter without quorum
     * settings. Such a voter would bootstrap a new cluster after losing its disk, so no other node may depend on it.
     */
    private boolean isJoiningStandaloneNode(RaftRequest request) {
        if (!settings.contacts().isStandalone() || voters().size() != 1
                || !(request instanceof RaftRequest.Fetch fetch) || !fetch.replica().isPresent()) {
            return false;
        }
        if (!hasRejectedJoin) {
            hasRejectedJoin = true;
            LOGGER.warn("Node {} cannot join: this node has no quorum settings, so it is a single-node cluster. To let"
                    + " other nodes join, restart this node with controller.quorum.bootstrap.servers",
                    fetch.replica().id());
        }
        return true;
    }

    /** Resigns as the leader of an epoch, because the controller cannot continue. */
    public void resign(int epoch) {
        give(new RaftInput.ResignRequested(epoch));
    }

    /** Resigns if this replica leads, then stops. {@code done} is called after that. */
    public void shutdown(long timeoutNanos, Runnable done) {
        if (state == State.NEW || state == State.OPENING || state == State.CORRUPT) {
            // The log may still be opening, but is not needed.
            become(State.STOPPED);
            leave();
        }
        if (state != State.RUNNING) {
            done.run();
            return;
        }
        onShutdown = done;
        give(new RaftInput.ShutdownRequested(timeoutNanos));
    }

    @Override
    public void shutdownCompleted() {
        // Write queued batches now: they point into receive buffers that the next event loop iteration reuses.
        directory.turnWrites().writeAll();
        if (state == State.FAILED) {
            return;
        }
        become(State.STOPPED);
        leave();
        if (onShutdown != null) {
            steps.later(onShutdown);
            onShutdown = null;
        }
    }

    /** Writes a snapshot of committed state durably. */
    public void writeSnapshot(SnapshotId id, BufferSlice bytes, Runnable done) {
        snapshots.write(id, bytes, failure -> {
            if (failure != null) {
                diskFailed(failure);
            } else {
                done.run();
                give(new RaftInput.SnapshotWritten(id));
            }
        });
    }

    @Override
    public void diskFailed(DiskException failure) {
        fail(String
                .valueOf(directory.health().fail("writing to " + MetadataLogOpener.path(directory), failure)
                        .getMessage()));
    }

    /** The metadata log directory went offline. */
    public void directoryOffline(LogDirectoryOffline reason) {
        fail(String.valueOf(reason.getMessage()));
    }

    private void failUnlessLeader(String why) {
        if (!leads()) {
            fail(why);
        }
    }

    private void fail(String why) {
        if (state == State.FAILED || state == State.STOPPED) {
            return;
        }
        become(State.FAILED);
        steps.clear();
        leave();
        listener.onFatal(why);
    }

    /** Runs {@code work}. Corruption starts a repair if possible; other storage or metadata errors are fatal. */
    public void guarded(Runnable work) {
        try {
            work.run();
        } catch (CorruptFileException e) {
            onCorruption(e);
        } catch (LogDirectoryOffline | ConflictingHistoryException | BadBatchException | MetadataReplayException
                | UnsupportedFeatureException e) {
            fail(String.valueOf(e.getMessage()));
        } catch (DiskException e) {
            diskFailed(e);
        }
    }

    @Override
    public void whileRunning(Runnable work) {
        if (state == State.RUNNING) {
            guarded(work);
        }
    }

    @Override
    public void onFlushed(PartitionLog flushed) {
        whileRunning(() -> requireEffects().onFlushed());
    }

    @Override
    public void onAppendable(PartitionLog truncated) {
        whileRunning(() -> requireEffects().onAppendable());
        whileOpening(opening::onAppendable);
    }

    /** The clock for the times in {@link #describe()}. Its monotonic time starts at 0. */
    public Clock clock() {
        return clock;
    }

    /** The other nodes' wall clocks. */
    public PeerClocks clocks() {
        return clocks;
    }

    /** Whether this node knows everything that was committed when it started. */
    public boolean caughtUp() {
        return hasCurrentKernel() && requireKernel().caughtUp();
    }

    /** Whether the log is being fetched again because it was corrupt or lost. */
    public boolean isUnderRepair() {
        return hasCurrentKernel() ? requireKernel().isUnderRepair() : corruption != null;
    }

    /** Whether this voter started without any state and is still asking the other voters if the cluster is new. */
    public boolean isSurveying() {
        return hasCurrentKernel() && requireKernel().isSurveying();
    }

    private boolean hasCurrentKernel() {
        return kernel != null && state != State.CORRUPT && state != State.OPENING;
    }

    /** The state of the quorum; null if this replica is not the leader. */
    public @Nullable QuorumDescription describe() {
        return hasCurrentKernel() ? requireKernel().describe(clock.nanoTime()) : null;
    }

    /** The latest epoch, its leader, and this replica's vote. */
    public QuorumState quorumState() {
        return kernel == null ? QuorumState.INITIAL : kernel.quorumState();
    }

    /** Whether this replica is the leader. */
    public boolean leads() {
        return state == State.RUNNING && requireKernel().role() == RaftRole.LEADER;
    }

    /** The role in the quorum as Kafka names it, such as "leader"; "unattached" until the kernel exists. */
    public String role() {
        return (kernel == null ? RaftRole.UNATTACHED : kernel.role()).name().toLowerCase(Locale.ROOT);
    }

    /** The leader's address on the quorum listener, or null if the leader is unknown or is this node. */
    public @Nullable HostPort leaderAddress() {
        return kernel == null || !quorumState().hasLeader() || quorumState().leaderId() == settings.nodeId() ? null
                : kernel.leaderEndpoints().addressOf(settings.listener());
    }

    /** The peers without a connection. */
    public List<String> unreachedPeers() {
        return peers.unreached();
    }

    /** The log end offset. */
    public long endOffset() {
        return requireKernel().logEnd().offset();
    }

    @Override
    public VoterSet voters() {
        return controls.lastVoters();
    }

    /** The voter sets and kraft.versions in the log. */
    public ControlHistory controls() {
        return controls;
    }

    /** The current state. */
    public State state() {
        return state;
    }

    /** The metadata log, after it was opened. */
    public PartitionLog log() {
        return requireNonNull(log);
    }

    /** Whether the metadata log was opened. */
    public boolean hasLog() {
        return log != null;
    }

    public MetadataLogReader reader() {
        return reader;
    }

    public SnapshotStore snapshots() {
        return snapshots;
    }

    public QuorumSettings settings() {
        return settings;
    }

    RaftListener listener() {
        return listener;
    }

    private void become(State next) {
        boolean ends = next == State.FAILED || (next == State.STOPPED && state != State.FAILED);
        boolean repairs = (next == State.CORRUPT && state == State.OPENING)
                || (next == State.OPENING && state == State.CORRUPT);
        Invariant.check(ends || repairs || next.ordinal() == state.ordinal() + 1, "quorum-driver-state",
                state + " cannot become " + next);
        state = next;
    }

    /** Returns the effect executor. The log must have been opened. */
    private RaftEffects requireEffects() {
        return requireNonNull(effects);
    }

    /** Returns the kernel. The log must have been opened. */
    private RaftKernel requireKernel() {
        return requireNonNull(kernel);
    }
}
