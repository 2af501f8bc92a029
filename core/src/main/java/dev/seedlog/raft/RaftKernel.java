package dev.seedlog.raft;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.RandomSource;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements KRaft for one replica of the metadata log, as a state machine that performs no I/O. A driver passes inputs
 * to the kernel, one per step, and executes the effects that each step returns.
 *
 * <p>The contract with the driver:
 *
 * <ul>
 *   <li>The first input is {@link RaftInput.Start}. Time never decreases between steps.
 *   <li>The effects of a step are executed in order, before the next step. After that, {@link RaftLogView} shows their
 *       writes. If a write fails, the log directory goes offline and the kernel is discarded.
 *   <li>{@link RaftEffect.FlushLog}, {@link RaftEffect.PersistQuorumState}, {@link RaftEffect.TruncateLog} and
 *       {@link RaftEffect.InstallSnapshot} are started in order, and reported as inputs when they are durable. If any
 *       of them fails, the kernel is discarded as well.
 *   <li>Each received request gets one reply, unless its connection was closed. Each sent request gets one response or
 *       failure. A response never reaches a restarted replica.
 *   <li>After each step the timer is set to the returned deadline. If the deadline has already passed, the timer runs
 *       in the same event loop iteration, after all other input. Only {@link RaftInput.TimerFired} causes timeouts, so
 *       a node that was paused processes the queued messages before it considers its leader dead.
 * </ul>
 *
 * <p>The kernel waits for durability at these points:
 *
 * <ul>
 *   <li>the epoch and the vote are durable before a message contains the epoch, and before the replica's own vote
 *       counts;
 *   <li>an election win is durable before the first record of the epoch is appended;
 *   <li>records are durable before they count towards the high watermark or a fetch acknowledges them;
 *   <li>a truncation is durable before new records are appended.
 * </ul>
 */
public final class RaftKernel {

    /** Far more changes of role than a single input can cause. */
    private static final int MAX_POLLS = 16;

    /**
     * The initial state of a kernel.
     *
     * @param identity the identity of the replica
     * @param timeouts the timeouts
     * @param log the recovered log
     * @param controls the static voters, and the control records in the snapshot and the log
     * @param bootstrapServers {@code controller.quorum.bootstrap.servers}, to find the leader and voters whose
     *     addresses have changed
     */
    public record Setup(RaftIdentity identity, RaftTimeouts timeouts, RaftLogView log, ControlHistory controls,
            List<Endpoints> bootstrapServers) {

        /** Copies the list. */
        public Setup {
            bootstrapServers = List.copyOf(bootstrapServers);
        }

        /** A setup with known voters. */
        public Setup(RaftIdentity identity, RaftTimeouts timeouts, RaftLogView log, ControlHistory controls) {
            this(identity, timeouts, log, controls, List.of());
        }
    }

    private final KernelState state;
    private final RoleChanges changes;
    private final Elections elections;
    private final EpochAnnouncements announcements;
    private final Leading leading;
    private final Following following;
    private final VoterChanges voterChanges;
    private final EpochSurvey survey;

    /**
     * Creates a kernel, which starts with {@link RaftInput.Start}.
     *
     * @param persisted the content of quorum-state, or {@link QuorumState#INITIAL}
     * @param random jitter for election timeouts
     */
    public RaftKernel(Setup setup, QuorumState persisted, RandomSource random) {
        state = new KernelState(setup.identity(), setup.timeouts(), setup.log(), setup.controls(),
                setup.bootstrapServers(), persisted, random);
        changes = new RoleChanges(state);
        Fencing fencing = new Fencing(state, changes);
        elections = new Elections(state, changes, fencing);
        announcements = new EpochAnnouncements(state, changes, fencing);
        voterChanges = new VoterChanges(state, changes, fencing);
        survey = new EpochSurvey(state, changes);
        leading = new Leading(state, changes, fencing, announcements, voterChanges, survey);
        following = new Following(state, changes, fencing);
    }

    /**
     * Processes an input.
     *
     * @param nowNanos the monotonic clock at the start of the driver's event loop iteration
     */
    public RaftOutput step(RaftInput input, long nowNanos) {
        state.now = Math.max(nowNanos, state.now);
        if (input instanceof RaftInput.TimerFired || input instanceof RaftInput.Start) {
            state.timerNow = state.now;
        }
        if (state.stopped && !(input instanceof RaftInput.RequestReceived)) {
            return new RaftOutput(state.out.take(), RaftOutput.NO_DEADLINE);
        }
        take(input);
        long deadline = state.stopped ? RaftOutput.NO_DEADLINE : poll();
        state.quorum.flush();
        return new RaftOutput(state.out.take(), deadline);
    }

    public RaftRole role() {
        return state.role.role();
    }

    /** The latest epoch, its leader, and this replica's vote. */
    public QuorumState quorumState() {
        return state.quorum.state();
    }

    /** The leader's address, if known. */
    public Endpoints leaderEndpoints() {
        return state.leaderEndpoints;
    }

    /** The high watermark; -1 while it is unknown. */
    public long highWatermark() {
        return state.highWatermark;
    }

    /**
     * Whether the high watermark covers all records that were committed when this replica started. Until then, the high
     * watermark may reflect only what the replica knew before its restart.
     */
    public boolean caughtUp() {
        return state.caughtUp;
    }

    /** Whether this replica stays out of elections because its log may be missing records that it acknowledged. */
    public boolean isUnderRepair() {
        return state.underRepair;
    }

    /** Whether this voter is still asking the others if the cluster is new, see {@link EpochSurvey}. */
    public boolean isSurveying() {
        return state.isSurveying();
    }

    /** The log end offset and the last epoch, after all effects so far. */
    public OffsetAndEpoch logEnd() {
        return state.log.end();
    }

    /** The latest voter set. */
    public VoterSet voters() {
        return state.voters();
    }

    /**
     * The state of the quorum for DescribeQuorum; null if this replica is not the leader.
     *
     * @param nowNanos reported as the leader's own last fetch time, so that a client can compute how long ago the other
     *     replicas fetched
     */
    public @Nullable QuorumDescription describe(long nowNanos) {
        if (!(state.role instanceof LeaderState leader)) {
            return null;
        }
        List<QuorumDescription.Replica> voters = new ArrayList<>();
        for (ReplicaProgress progress : leader.voters()) {
            boolean local = progress.key.id() == state.localId();
            voters.add(new QuorumDescription.Replica(progress.key,
                    local ? state.localVoter().endpoints() : state.voters().endpoints(progress.key.id()),
                    local ? state.log.endOffset() : progress.endOffset, local ? nowNanos : progress.lastFetchNanos,
                    local ? nowNanos : progress.lastCaughtUpNanos));
        }
        List<QuorumDescription.Replica> observers = new ArrayList<>();
        for (ReplicaProgress progress : leader.activeObservers(state.now)) {
            observers.add(new QuorumDescription.Replica(progress.key, Endpoints.NONE, progress.endOffset,
                    progress.lastFetchNanos, progress.lastCaughtUpNanos));
        }
        return new QuorumDescription(state.localId(), state.epoch(), leader.highWatermark, List.copyOf(voters),
                List.copyOf(observers));
    }

    private void take(RaftInput input) {
        if (input instanceof RaftInput.TimerFired) {
            return;
        }
        if (input instanceof RaftInput.RequestReceived received) {
            request(received.requestId(), received.request());
        } else if (input instanceof RaftInput.ResponseReceived received) {
            response(received.correlationId(), received.response());
        } else if (input instanceof RaftInput.RequestFailed failed) {
            PeerRequests.Responded request = state.peers.responded(failed.correlationId());
            if (request != null) {
                state.peers.backOff(request.peerId(), state.now);
            }
        } else if (input instanceof RaftInput.ClientAppend append) {
            leading.append(append);
        } else if (input instanceof RaftInput.RequestAbandoned abandoned) {
            leading.abandon(abandoned.requestId());
        } else {
            takeLocal(input);
        }
    }

    private void takeLocal(RaftInput input) {
        if (input instanceof RaftInput.LogFlushed flushed) {
            if (state.log.flushed(flushed.generation(), flushed.endOffset())) {
                leading.logFlushed();
            }
        } else if (input instanceof RaftInput.QuorumStatePersisted persisted) {
            state.quorum.persisted(persisted.generation());
        } else if (input instanceof RaftInput.LogTruncated truncated) {
            state.log.truncated(truncated.generation());
        } else if (input instanceof RaftInput.SnapshotInstalled installed) {
            following.installed(installed);
        } else if (input instanceof RaftInput.SnapshotRejected rejected) {
            following.rejected(rejected);
        } else if (input instanceof RaftInput.PeerRefuses peer) {
            following.onConnectionRefused(peer.peerId());
        } else if (input instanceof RaftInput.SnapshotWritten written) {
            snapshotWritten(written.id());
        } else if (input instanceof RaftInput.ResignRequested resign) {
            leading.resign(resign.epoch());
        } else if (input instanceof RaftInput.ShutdownRequested shutdown) {
            state.shuttingDown = true;
            state.shutdownDeadline = state.now + shutdown.timeoutNanos();
        } else if (input instanceof RaftInput.Start start) {
            start(start);
        } else {
            throw new IllegalArgumentException("not an input of the kernel: " + input);
        }
    }

    private void start(RaftInput.Start start) {
        state.underRepair = start.underRepair();
        if (start.wasSoleVoter() && !start.underRepair()) {
            state.quorum.restoreSoleVoter();
        }
        SnapshotId latest = state.view.latestSnapshotId();
        if (latest.isPresent()) {
            state.out.add(new RaftEffect.LoadSnapshot(latest));
        }
        long committed = Math.max(latest.endOffset(), start.committedOffset());
        if (committed > 0) {
            state.commit(committed);
        }
        changes.initialize();
        survey.start(start.hasPartitions());
    }

    private void request(long requestId, RaftRequest request) {
        if (request instanceof RaftRequest.Fetch fetch) {
            survey.onFetch(fetch);
            leading.fetch(requestId, fetch);
        } else if (request instanceof RaftRequest.Vote vote) {
            elections.vote(requestId, vote);
        } else if (request instanceof RaftRequest.BeginQuorumEpoch begin) {
            announcements.begin(requestId, begin);
        } else if (request instanceof RaftRequest.EndQuorumEpoch end) {
            announcements.end(requestId, end);
        } else if (request instanceof RaftRequest.FetchSnapshot fetch) {
            leading.fetchSnapshot(requestId, fetch);
        } else if (request instanceof RaftRequest.AddVoter add) {
            voterChanges.add(requestId, add);
        } else if (request instanceof RaftRequest.RemoveVoter remove) {
            voterChanges.remove(requestId, remove);
        } else if (request instanceof RaftRequest.UpdateVoter update) {
            voterChanges.update(requestId, update);
        }
    }

    private void response(long correlationId, RaftResponse response) {
        PeerRequests.Responded responded = state.peers.responded(correlationId);
        if (responded == null) {
            return;
        }
        int peerId = responded.peerId();
        RaftRequest request = responded.request();
        if (state.isSurveying()) {
            survey.onResponse(peerId, response);
        } else if (response instanceof RaftResponse.Fetch fetch && request instanceof RaftRequest.Fetch asked) {
            following.onFetchResponse(peerId, asked, fetch);
        } else if (response instanceof RaftResponse.Vote vote && request instanceof RaftRequest.Vote asked) {
            elections.onVoteResponse(peerId, asked, vote);
        } else if (response instanceof RaftResponse.FetchSnapshot fetch
                && request instanceof RaftRequest.FetchSnapshot asked) {
            following.onSnapshotResponse(peerId, asked, fetch);
        } else if (response instanceof RaftResponse.BeginQuorumEpoch begin
                && request instanceof RaftRequest.BeginQuorumEpoch) {
            announcements.onBeginResponse(peerId, begin);
        } else if (response instanceof RaftResponse.EndQuorumEpoch end
                && request instanceof RaftRequest.EndQuorumEpoch) {
            announcements.onEndResponse(peerId, end);
        } else if (response instanceof RaftResponse.UpdateVoter update && request instanceof RaftRequest.UpdateVoter) {
            following.onUpdateResponse(peerId, update);
        } else {
            state.peers.backOff(peerId, state.now);
            if (response.error() == ErrorCode.UNSUPPORTED_VERSION && peerId >= 0) {
                elections.preVoteUnsupported();
            }
        }
    }

    private void snapshotWritten(SnapshotId id) {
        // The log cannot be truncated below a snapshot (Raft 7, KIP-630).
        Invariant.check(id.endOffset() <= state.highWatermark, "raft-snapshot-committed",
                "snapshot up to offset %d, above the high watermark %d", id.endOffset(), state.highWatermark);
        state.controls.forgetBefore(id.endOffset());
        state.out.add(new RaftEffect.ReleaseLogBefore(id));
    }

    /**
     * Runs the current role until it has nothing more to do.
     *
     * @return the next deadline
     */
    private long poll() {
        for (int i = 0; i < MAX_POLLS; i++) {
            RoleState before = state.role;
            long deadline = pollRole();
            if (completesShutdown()) {
                return RaftOutput.NO_DEADLINE;
            }
            if (state.role == before) {
                return Math.min(deadline, state.shuttingDown ? state.shutdownDeadline : RaftOutput.NO_DEADLINE);
            }
        }
        throw new IllegalStateException("the role keeps changing in epoch " + state.epoch());
    }

    private long pollRole() {
        RoleState role = state.role;
        if (state.isSurveying()) {
            return survey.poll();
        } else if (role instanceof LeaderState leader) {
            return leading.poll(leader);
        } else if (role instanceof FollowerState follower) {
            return following.poll(follower);
        } else if (role instanceof UnattachedState unattached) {
            long deadline = elections.pollUnattached(unattached);
            return state.role == role ? Math.min(deadline, following.fetchFromAnyone()) : deadline;
        } else if (role instanceof ResignedState resigned) {
            return announcements.pollResigned(resigned);
        }
        NomineeState nominee = (NomineeState) role;
        return nominee.role() == RaftRole.PROSPECTIVE
                ? elections.pollProspective(nominee) : elections.pollCandidate(nominee);
    }

    private boolean completesShutdown() {
        if (!state.shuttingDown || state.isRole(RaftRole.LEADER)) {
            return false;
        }
        boolean done = !state.isVoter() || state.isOnlyVoter() || state.isRole(RaftRole.FOLLOWER);
        boolean timedOut = !done && state.isDue(state.shutdownDeadline);
        if (done || timedOut) {
            state.stopped = true;
            state.out.add(new RaftEffect.ShutdownCompleted(timedOut));
        }
        return state.stopped;
    }
}
