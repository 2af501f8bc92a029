package dev.seedlog.raft;

import dev.seedlog.base.Invariant;
import dev.seedlog.raft.Fencing.Outcome;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements the follower side of Raft replication: fetches from the leader, or discovers the leader if it is unknown.
 *
 * <p>A fetch acknowledges all records before its offset, so a replica sends a fetch only when its entire log, including
 * any truncation, is durable.
 */
final class Following {

    private static final int SUCCESSION_JITTER = 1_000;

    private final KernelState state;
    private final RoleChanges changes;
    private final Fencing fencing;

    Following(KernelState state, RoleChanges changes, Fencing fencing) {
        this.state = state;
        this.changes = changes;
        this.fencing = fencing;
    }

    void onFetchResponse(int peerId, RaftRequest.Fetch request, RaftResponse.Fetch response) {
        if (!accepts(peerId, response.error(), response.leader())) {
            return;
        }
        FollowerState follower = (FollowerState) state.role;
        boolean taken;
        if (response.divergingEpoch().isPresent()) {
            taken = truncate(response.divergingEpoch());
        } else if (response.snapshotId().isPresent()) {
            taken = beginSnapshot(follower, response.snapshotId());
        } else {
            taken = append(request, response);
        }
        if (!taken) {
            state.peers.backOff(peerId, state.now);
            return;
        }
        heardFromLeader(follower);
    }

    void onUpdateResponse(int peerId, RaftResponse.UpdateVoter response) {
        // The log shows whether the leader has applied the update. Otherwise it is sent again later.
        accepts(peerId, response.error(), response.leader());
    }

    /** Whether the response came from the current leader, or from one that this replica starts to follow. */
    private boolean accepts(int peerId, ErrorCode error, LeaderInfo leader) {
        Outcome outcome = fencing.learnLeader(error, leader);
        if (outcome == Outcome.CONTINUE && state.role instanceof FollowerState follower
                && follower.leaderId == leader.leaderId()) {
            fencing.heardFromLeader(leader.leaderId(), leader.epoch(), leader.endpoints());
            return true;
        }
        if (outcome != Outcome.DONE) {
            state.peers.backOff(peerId, state.now);
        }
        return false;
    }

    private void heardFromLeader(FollowerState follower) {
        // The follower leaves a leader that does not respond for controller.quorum.fetch.timeout.ms.
        follower.fetchDeadline = state.now + state.timeouts.fetchNanos();
        follower.hasFetched = true;
        follower.heard();
    }

    private boolean append(RaftRequest.Fetch request, RaftResponse.Fetch response) {
        FetchedBatches batches = response.records();
        if (!batches.isEmpty()) {
            boolean continues = request.fetchOffset() == state.log.endOffset()
                    && batches.baseOffset() == state.log.endOffset() && batches.lastEpoch() >= state.log.lastEpoch()
                    && batches.lastEpoch() <= state.epoch() && !state.log.isRewriting();
            if (!continues) {
                return false;
            }
            state.out.add(new RaftEffect.AppendFetched(batches));
            for (ControlRecord control : batches.controls()) {
                state.controls.add(control);
            }
            state.log.appended(batches.endOffset(), batches.lastEpoch());
        }
        if (response.highWatermark() >= 0) {
            state.commitOfLeader(response.highWatermark());
        }
        if (state.underRepair && batches.isEmpty() && state.caughtUp) {
            // The durable log equals that of a current leader, which has each record that can still be committed.
            state.completeRepair();
        }
        return true;
    }

    private boolean truncate(OffsetAndEpoch leaderEnd) {
        if (state.log.isRewriting()) {
            return false;
        }
        OffsetAndEpoch local = state.view.endOffsetForEpoch(leaderEnd.epoch());
        // The leader's epoch may be missing in this log. Then the logs are equal up to the end of this log's previous
        // epoch.
        long offset = local.epoch() == leaderEnd.epoch() ? Math.min(local.offset(), leaderEnd.offset())
                : local.offset();
        if (offset >= state.log.endOffset()) {
            return false;
        }
        // Leader Completeness: an elected leader has all committed records (Raft 5.4.1, 5.4.3).
        Invariant.check(offset >= state.highWatermark, "raft-committed-kept",
                "the leader requests a truncation to offset %d, below the high watermark %d",
                offset, state.highWatermark);
        state.log.truncateTo(offset, offset == 0 ? 0 : local.epoch());
        state.controls.truncateTo(offset);
        return true;
    }

    private boolean beginSnapshot(FollowerState follower, SnapshotId id) {
        if (id.endOffset() <= state.highWatermark || id.epoch() > state.epoch() || state.log.isRewriting()) {
            return false;
        }
        follower.snapshot = id;
        follower.snapshotPosition = 0;
        state.out.add(new RaftEffect.BeginSnapshot(id));
        return true;
    }

    void onSnapshotResponse(int peerId, RaftRequest.FetchSnapshot request, RaftResponse.FetchSnapshot response) {
        if (!accepts(peerId, response.error(), response.leader())) {
            return;
        }
        FollowerState follower = (FollowerState) state.role;
        if (follower.snapshot == null || !follower.snapshot.equals(request.snapshotId())) {
            return;
        }
        long endPosition = follower.snapshotPosition + response.bytes().sizeBytes();
        if (response.error() != ErrorCode.NONE || !follower.snapshot.equals(response.snapshotId())
                || response.position() != follower.snapshotPosition || response.bytes().sizeBytes() <= 0
                || endPosition > response.sizeBytes()) {
            // The leader no longer has the snapshot, or its bytes do not match. The next fetch returns another one.
            state.out.add(new RaftEffect.AbandonSnapshot(follower.snapshot));
            follower.snapshot = null;
            state.peers.backOff(peerId, state.now);
            heardFromLeader(follower);
            return;
        }
        state.out.add(new RaftEffect.WriteSnapshot(follower.snapshot, follower.snapshotPosition, response.bytes()));
        follower.snapshotPosition = endPosition;
        heardFromLeader(follower);
        if (endPosition == response.sizeBytes()) {
            SnapshotId complete = follower.snapshot;
            follower.snapshot = null;
            state.log.install(complete);
        }
    }

    void rejected(RaftInput.SnapshotRejected rejected) {
        if (state.log.truncated(rejected.generation()) && state.role instanceof FollowerState follower) {
            state.peers.backOff(follower.leaderId, state.now);
        }
    }

    void installed(RaftInput.SnapshotInstalled done) {
        if (!state.log.installed(done.generation(), done.id())) {
            return;
        }
        state.controls.clear();
        for (ControlRecord control : done.controls()) {
            state.controls.add(control.at(done.id().endOffset() - 1));
        }
        state.out.add(new RaftEffect.LoadSnapshot(done.id()));
        state.commit(done.id().endOffset());
        if (state.role instanceof FollowerState follower) {
            follower.fetchDeadline = state.now + state.timeouts.fetchNanos();
        }
    }

    /**
     * Handles a peer whose connection was reset and that refuses new connections. If the peer is the leader, voters
     * start an election without waiting for the fetch timeout, and grant each other pre-votes. Their start times are
     * staggered to avoid split votes. A prospective candidate retries the voters that rejected its pre-vote, because
     * they may have noticed the leader's failure since then.
     */
    void onConnectionRefused(int peerId) {
        if (!state.isVoter() || state.quorum.state().leaderId() != peerId) {
            return;
        }
        if (state.role instanceof NomineeState nominee && nominee.role() == RaftRole.PROSPECTIVE) {
            nominee.forgetRejections();
        } else if (state.role instanceof FollowerState follower && !follower.leaderRefuses) {
            follower.leaderRefuses = true;
            follower.earlyElectionDeadline = state.now + turnOf(peerId) * state.timeouts.successionNanos()
                    + state.random.nextInt(SUCCESSION_JITTER) * state.timeouts.successionNanos()
                            / (2 * SUCCESSION_JITTER);
        }
    }

    /** This voter's position in the election order: the number of voters with a lower id, excluding the leader. */
    private int turnOf(int leaderId) {
        int turn = 0;
        for (Voter voter : state.voters().voters()) {
            turn += voter.key().id() < state.localId() && voter.key().id() != leaderId ? 1 : 0;
        }
        return turn;
    }

    long poll(FollowerState follower) {
        if (state.isVoter()) {
            boolean overdue = state.isDue(follower.electionDeadline());
            if (overdue && !state.shuttingDown && !state.log.isRewriting()) {
                changes.toProspective();
                return state.now;
            }
            long deadline = overdue ? RaftOutput.NO_DEADLINE : follower.electionDeadline();
            if (state.isVoterOutdated()) {
                deadline = Math.min(deadline, announceEndpoints(follower));
            }
            boolean isRemoved = !state.voters().isVoter(state.identity.local());
            return Math.min(deadline, isRemoved ? fetchAsObserver(follower) : fetchFromLeader(follower));
        }
        return fetchAsObserver(follower);
    }

    /**
     * An observer cannot start an election, so it asks other replicas for the leader. A removed voter does the same,
     * because it learns nothing from an election if the voters do not support pre-votes.
     */
    private long fetchAsObserver(FollowerState follower) {
        boolean overdue = state.isDue(follower.fetchDeadline);
        boolean leaderFails = state.peers.hasTimedOut(follower.leaderId, state.timerNow)
                || (state.peers.isIdle(state.timerNow) && !state.peers.isReady(follower.leaderId, state.timerNow));
        if (overdue || (leaderFails && follower.snapshot == null)) {
            // Responses of other replicas must not delay the next request to the leader.
            long leaderReadyAt = state.peers.readyAt(follower.leaderId, state.timerNow);
            return Math.min(fetchFromAnyone(), leaderReadyAt > state.timerNow ? leaderReadyAt
                    : RaftOutput.NO_DEADLINE);
        }
        if (!state.peers.isIdle(state.timerNow)) {
            return Math.min(follower.fetchDeadline, state.peers.busyUntil(state.timerNow));
        }
        return Math.min(follower.fetchDeadline, fetchFromLeader(follower));
    }

    /** Searches for the leader by sending a fetch to any replica: the response contains the leader. */
    long fetchFromAnyone() {
        if (!mayFetch()) {
            return RaftOutput.NO_DEADLINE;
        }
        if (!state.peers.isIdle(state.timerNow)) {
            return state.peers.busyUntil(state.timerNow);
        }
        List<Voter> ready = new ArrayList<>();
        long next = RaftOutput.NO_DEADLINE;
        for (Voter voter : others()) {
            if (state.peers.isReady(voter.key().id(), state.timerNow)) {
                ready.add(voter);
            } else {
                next = Math.min(next, state.peers.readyAt(voter.key().id(), state.timerNow));
            }
        }
        if (ready.isEmpty()) {
            return next;
        }
        Voter chosen = ready.get(ready.size() == 1 ? 0 : state.random.nextInt(ready.size()));
        state.peers.send(chosen.key().id(), chosen.endpoints(), fetchRequest(), state.now);
        return state.peers.busyUntil(state.timerNow);
    }

    /**
     * The replicas to ask for the leader: the other voters, the last known leader, and, for an observer, the bootstrap
     * servers. Their ids are unknown, so they get negative ones. All voters may have been replaced since the observer
     * was last online.
     */
    private List<Voter> others() {
        List<Voter> others = new ArrayList<>();
        Voter leader = state.role instanceof FollowerState follower && !state.leaderEndpoints.isEmpty()
                ? Voter.of(ReplicaKey.of(follower.leaderId), state.leaderEndpoints) : null;
        boolean leaderVotes = false;
        for (Voter voter : state.voters().voters()) {
            boolean leads = leader != null && voter.key().id() == leader.key().id();
            leaderVotes |= leads;
            if (voter.key().id() != state.localId()) {
                // The leader's address may differ from the voter set.
                others.add(leads ? leader : voter);
            }
        }
        if (leader != null && !leaderVotes) {
            others.add(leader);
        }
        if (!state.isVoter()) {
            for (int i = 0; i < state.bootstrapServers.size(); i++) {
                others.add(Voter.of(ReplicaKey.of(VoterSearch.peerIdOf(i)), state.bootstrapServers.get(i)));
            }
        }
        return others;
    }

    private long fetchFromLeader(FollowerState follower) {
        if (!mayFetch()) {
            return RaftOutput.NO_DEADLINE;
        }
        if (state.peers.isReady(follower.leaderId, state.timerNow)) {
            // controller.quorum.fetch.snapshot.max.bytes limits the response.
            RaftRequest request = follower.snapshot == null ? fetchRequest()
                    : new RaftRequest.FetchSnapshot(state.identity.clusterId(), state.identity.local(), state.epoch(),
                            follower.snapshot, follower.snapshotPosition, state.timeouts.fetchSnapshotMaxBytes());
            state.peers.send(follower.leaderId, state.leaderEndpoints, request, state.now);
        }
        return state.peers.readyAt(follower.leaderId, state.timerNow);
    }

    /** Periodically sends UpdateRaftVoter instead of a fetch while this replica's voter set entry is outdated. */
    private long announceEndpoints(FollowerState follower) {
        if (!state.isDue(follower.updateVoterDeadline)) {
            return follower.updateVoterDeadline;
        }
        if (state.peers.isReady(follower.leaderId, state.timerNow)) {
            state.peers.send(follower.leaderId, state.leaderEndpoints, new RaftRequest.UpdateVoter(
                    state.identity.clusterId(), state.epoch(), state.localVoter()), state.now);
            follower.updateVoterDeadline = state.now + state.timeouts.updateVoterNanos();
        }
        return RaftOutput.NO_DEADLINE;
    }

    private boolean mayFetch() {
        state.log.flushIfNeeded();
        return state.quorum.isFlushed() && state.log.isFlushed() && !state.log.isRewriting();
    }

    /**
     * Builds the next fetch request. A replica that is catching up or under repair sends -1 as its high watermark, so
     * that the leader does not wait for new records: an empty response tells the replica that its log is complete.
     */
    private RaftRequest.Fetch fetchRequest() {
        long highWatermark = state.caughtUp && !state.underRepair ? state.highWatermark : -1;
        // controller.quorum.fetch.max.bytes limits the response.
        return new RaftRequest.Fetch(state.identity.clusterId(), state.identity.local(), state.epoch(),
                state.log.endOffset(), state.log.lastEpoch(), highWatermark, state.timeouts.fetchMaxBytes(),
                state.timeouts.fetchMaxWaitMs());
    }
}
