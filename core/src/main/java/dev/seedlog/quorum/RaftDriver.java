package dev.seedlog.quorum;

import static java.util.Objects.requireNonNull;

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
import dev.seedlog.metadata.UnsupportedFeatureException;
import dev.seedlog.metric.MetricReport;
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

/** Runs a replica of the metadata log on disk, network and clock: it opens the log, runs the kernel, and repairs. */
public final class RaftDriver implements PartitionLog.Listener, RaftEffects.Driver {

    /** The states of a replica, in order. FAILED may follow any other, and OPENING follows DAMAGED. */
    public enum State {
        /** Nothing yet. */
        NEW,
        /** The log is being opened. */
        OPENING,
        /** The replica is a member of the quorum. */
        RUNNING,
        /** The log is damaged. The replica waits for its last writes, then opens an empty log to fetch it again. */
        DAMAGED,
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
    private final QuorumPeers peers;
    private ControlHistory controls;
    private State state = State.NEW;
    @LateInit
    private QuorumOpening opening;
    private @Nullable String damage;
    private @Nullable PartitionLog log;
    @LateInit
    private MetadataLogReader reader;
    private @Nullable RaftEffects effects;
    private @Nullable RaftKernel kernel;
    private boolean hasRejectedJoin;
    private boolean hasPartitions;
    private long appendedAt = NO_OFFSET;
    private long nextHandle;
    private @Nullable Runnable onShutdown;

    /** Creates a replica whose log directory is open. */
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
        this.snapshots = new SnapshotStore(env.disk(), QuorumOpening.path(directory));
        this.repairTimer = env.timers().create("metadata log repair", () -> guarded(this::beginRepair));
        OtherLeaders otherLeaders = new OtherLeaders(env.timers(), settings.timeouts(),
                () -> controls.lastVersion() >= ControlHistory.DYNAMIC_VOTERS_VERSION, this::failUnlessLeader);
        this.membership = new ClusterMembership(settings.clusterId(), () -> controls.lastVoters().size(), this::fail);
        this.peers =
                new QuorumPeers(env, settings, recordReader, this::give, membership, otherLeaders, this::whileRunning);
        this.controls = new ControlHistory(settings.staticVoters());
    }

    /** Reports the work of this replica, and its connections to others. */
    void report(MetricReport report) {
        peers.report(report);
        if (effects != null) {
            effects.report(report);
        }
    }

    /** Starts to open the log. The replica joins the quorum in a later turn. */
    public void start(boolean nodeHasPartitions) {
        hasPartitions = nodeHasPartitions;
        beginOpening();
        whileOpening(opening::start);
    }

    private void beginOpening() {
        become(State.OPENING);
        opening =
                new QuorumOpening(env, directory, settings.log(), builder, recordReader, this, snapshots, this::onOpen,
                        this::whileOpening);
    }

    /** After a shutdown, the log must not be loaded any more: its directory is being closed. */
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

    /** Drops the kernel. The repair begins in a later turn, because the controller may be among the callers. */
    private void onDamage(CorruptFileException found) {
        if (state != State.OPENING && state != State.RUNNING) {
            return;
        }
        if (state == State.OPENING) {
            controls = opening.controls();
        }
        if (found.path().endsWith(QuorumStateFile.NAME)) {
            // No other replica knows this one's vote.
            fail(found.getMessage() + ". This controller cannot know how it has voted; " + MetaProperties.ADVICE);
        } else if (!MetadataRepair.hasSource(settings, controls.lastVoters(), state == State.RUNNING)) {
            fail(MetadataRepair.withoutOtherVoter(String.valueOf(found.getMessage())));
        } else if (onShutdown != null) {
            shutdownCompleted();
            runCallbacks();
        } else {
            damage = found.getMessage();
            become(State.DAMAGED);
            steps.clear();
            leave();
            repairTimer.startIn(0);
            // The batches of this turn are in receive buffers, which are reused after it.
            directory.turnWrites().writeAll();
        }
    }

    private void beginRepair() {
        if (effects != null) {
            effects.rejectPending();
            listener.onRole(RaftRole.RESIGNED, quorumState().epoch(), -1);
            if (effects.isWriting()) {
                repairTimer.startIn(WRITES_POLL_NANOS);
                return;
            }
        }
        QuorumOpening damaged = opening;
        beginOpening();
        opening.startRepair(damaged, damage, controls);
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
            } catch (RuntimeException | StackOverflowError e) {
                throw InvariantViolation.interrupted("a step of the metadata quorum", e);
            }
        }
    }

    private void step() {
        steps.run(requireKernel(), requireEffects(), () -> state == State.RUNNING);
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

    /** Writes the appends of this turn, then requests the flushes for the kernel. */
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
            // Listeners of a commit may have appended.
        } while (state == State.RUNNING && directory.health().isOnline() && requireEffects().wantsFlush());
        peers.releaseFrames();
    }

    /**
     * Appends a batch as the leader of an epoch.
     *
     * @param batch a complete batch of {@code recordCount} records, valid until the end of the turn; its offset and
     *     epoch are set here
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

    /** Handles a request of another replica. The reply is called once, unless this replica fails. */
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
     * Whether another node fetches from a sole voter without quorum settings. Such a voter would found a new cluster
     * after the loss of its disk, so no node may depend on it.
     */
    private boolean isJoiningStandaloneNode(RaftRequest request) {
        if (!settings.contacts().isStandalone() || voters().size() != 1
                || !(request instanceof RaftRequest.Fetch fetch) || !fetch.replica().isPresent()) {
            return false;
        }
        if (!hasRejectedJoin) {
            hasRejectedJoin = true;
            LOGGER.warn("Node {} cannot join: this node has no quorum settings, so it is a cluster of its own. To let"
                    + " others join, restart it with controller.quorum.bootstrap.servers", fetch.replica().id());
        }
        return true;
    }

    /** Resigns as the leader of an epoch, because the controller cannot continue. */
    public void resign(int epoch) {
        give(new RaftInput.ResignRequested(epoch));
    }

    /** Resigns if this replica leads, then stops. {@code done} is called after that. */
    public void shutdown(long timeoutNanos, Runnable done) {
        if (state == State.NEW || state == State.OPENING || state == State.DAMAGED) {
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
        // The batches of this turn are in receive buffers, which are reused after it.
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
    void writeSnapshot(SnapshotId id, byte[] bytes, Runnable done) {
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
                .valueOf(directory.health().fail("writing to " + QuorumOpening.path(directory), failure).getMessage()));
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

    /** Runs {@code work}, and stops the replica if it fails. Damage in the log or a snapshot starts a repair. */
    void guarded(Runnable work) {
        try {
            work.run();
        } catch (CorruptFileException e) {
            onDamage(e);
        } catch (LogDirectoryOffline | OtherHistoryException | BadBatchException | MetadataReplayException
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

    /** Whether this node knows everything that was committed when it started. */
    boolean caughtUp() {
        return hasCurrentKernel() && requireKernel().caughtUp();
    }

    /** Whether the log is being fetched again after damage. */
    boolean isUnderRepair() {
        return hasCurrentKernel() ? requireKernel().isUnderRepair() : damage != null;
    }

    /** Whether this voter has no state, and has not heard from all others yet. */
    boolean isSurveying() {
        return hasCurrentKernel() && requireKernel().isSurveying();
    }

    private boolean hasCurrentKernel() {
        return kernel != null && state != State.DAMAGED && state != State.OPENING;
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
    boolean leads() {
        return state == State.RUNNING && requireKernel().role() == RaftRole.LEADER;
    }

    /** The role in the quorum as Kafka names it, such as "leader". */
    String role() {
        return requireKernel().role().name().toLowerCase(Locale.ROOT);
    }

    /** The leader's address on this node's listener. */
    @Nullable HostPort leaderAddress() {
        return kernel == null || !quorumState().hasLeader() || quorumState().leaderId() == settings.nodeId() ? null
                : kernel.leaderEndpoints().addressOf(settings.listener());
    }

    /** The peers without a connection. */
    List<String> unreachedPeers() {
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
    ControlHistory controls() {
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

    MetadataLogReader reader() {
        return reader;
    }

    SnapshotStore snapshots() {
        return snapshots;
    }

    QuorumSettings settings() {
        return settings;
    }

    RaftListener listener() {
        return listener;
    }

    private void become(State next) {
        boolean ends = next == State.FAILED || next == State.STOPPED && state != State.FAILED;
        boolean repairs = next == State.DAMAGED && state == State.OPENING
                || next == State.OPENING && state == State.DAMAGED;
        Invariant.check(ends || repairs || next.ordinal() == state.ordinal() + 1, "quorum-driver-state",
                state + " cannot become " + next);
        state = next;
    }

    /** The effects, which are created with the kernel. */
    private RaftEffects requireEffects() {
        return requireNonNull(effects);
    }

    /** The kernel, once the log has been opened. */
    private RaftKernel requireKernel() {
        return requireNonNull(kernel);
    }
}
