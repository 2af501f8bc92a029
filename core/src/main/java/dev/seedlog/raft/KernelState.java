package dev.seedlog.raft;

import dev.seedlog.base.Invariant;
import dev.seedlog.env.RandomSource;
import java.util.List;

/** The state that all parts of the Raft kernel share. Only {@link RoleChanges} sets the role. */
final class KernelState {

    final RaftIdentity identity;
    final RaftTimeouts timeouts;
    final RaftLogView view;
    final ControlHistory controls;
    final RandomSource random;
    final List<Endpoints> bootstrapServers;
    final EffectQueue out = new EffectQueue();
    final QuorumStateTracker quorum;
    final LogTracker log;
    final PeerRequests peers;
    final VoterSearch search;

    RoleState role = new UnattachedState(RaftOutput.NO_DEADLINE);
    Endpoints leaderEndpoints = Endpoints.NONE;
    long now;
    /**
     * The time of the last timer. Deadlines are compared with it instead of {@link #now}: after a pause, the queued
     * input is processed before any timeout.
     */
    long timerNow;
    long highWatermark = -1;
    /** Whether the high watermark has reached everything that was committed when this replica started. */
    boolean caughtUp;
    /** Whether the log may be missing records that this replica acknowledged. The replica then acts as an observer. */
    boolean underRepair;
    /**
     * The epoch in which this process started, or that it adopted from the {@link EpochSurvey}. A replica that lost its
     * disk may have forgotten a vote in this epoch.
     */
    int startEpoch;
    boolean shuttingDown;
    boolean stopped;
    long shutdownDeadline = RaftOutput.NO_DEADLINE;

    KernelState(RaftIdentity identity, RaftTimeouts timeouts, RaftLogView view, ControlHistory controls,
            List<Endpoints> bootstrapServers, QuorumState persisted, RandomSource random) {
        this.identity = identity;
        this.timeouts = timeouts;
        this.view = view;
        this.controls = controls;
        this.random = random;
        this.bootstrapServers = bootstrapServers;
        this.quorum = new QuorumStateTracker(identity, persisted, controls, out);
        this.log = new LogTracker(view, out);
        this.peers = new PeerRequests(timeouts, out);
        this.search = new VoterSearch(this);
    }

    int epoch() {
        return quorum.state().epoch();
    }

    int localId() {
        return identity.local().id();
    }

    boolean isRole(RaftRole wanted) {
        return role.role() == wanted;
    }

    VoterSet voters() {
        return controls.lastVoters();
    }

    /**
     * Whether this replica can start elections. A removed voter can until the removal is committed: it may be the only
     * one with records that the others need to elect a leader (Raft dissertation, section 4.2.2).
     */
    boolean isVoter() {
        return mayVote() && (voters().isVoter(identity.local()) || isRemovalPending());
    }

    /** Whether this replica may grant votes. An observer may: it can be a voter without knowing it yet. */
    boolean mayVote() {
        return identity.local().isPresent() && !underRepair;
    }

    /** Whether this replica is a voter without durable election state, which must run the {@link EpochSurvey}. */
    boolean isSurveying() {
        return underRepair && epoch() == 0 && voters().isVoter(identity.local());
    }

    /** Lets this replica take part in elections. */
    void completeRepair() {
        underRepair = false;
        out.add(new RaftEffect.RepairCompleted());
        // Outgoing messages wait for this write, which also makes the end of the repair durable. Otherwise a power
        // failure could put a voter that others already rely on back under repair, and block leader elections.
        quorum.persistAgain();
    }

    /** The entry that the voter set should contain for this replica, with its current endpoints. */
    Voter localVoter() {
        return Voter.of(identity.local(), identity.endpoints());
    }

    /** Whether the voter set in the log has an outdated entry for this replica (KIP-853). */
    boolean isVoterOutdated() {
        Voter known = controls.lastVersion() < ControlHistory.DYNAMIC_VOTERS_VERSION ? null : voters().voter(localId());
        return known != null && known.key().equals(identity.local()) && !known.equals(localVoter());
    }

    private boolean isRemovalPending() {
        long offset = controls.lastVotersOffset();
        return offset >= 0 && offset >= highWatermark && controls.votersBefore(offset).isVoter(identity.local());
    }

    boolean isOnlyVoter() {
        return mayVote() && voters().isOnlyVoter(identity.local());
    }

    /** The epoch and leader for responses. A candidate that has won is included before its leadership is durable. */
    LeaderInfo leaderInfo() {
        QuorumState state = quorum.state();
        return new LeaderInfo(state.epoch(), state.leaderId(),
                state.leaderId() == localId() ? identity.endpoints() : leaderEndpoints);
    }

    /** A random time between one and two election timeouts from now (Raft, section 5.2). */
    long newElectionDeadline() {
        // The timeout is a random value between controller.quorum.election.timeout.ms and twice that.
        long timeoutMs = Math.max(1, timeouts.electionNanos() / 1_000_000L);
        int bound = (int) Math.min(timeoutMs, Integer.MAX_VALUE);
        return now + timeouts.electionNanos() + random.nextInt(bound) * 1_000_000L;
    }

    boolean isDue(long deadline) {
        return timerNow >= deadline;
    }

    /** Advances the high watermark and reports it. */
    void commit(long offset) {
        // A leader commits only what a majority has flushed, and a follower caps the offset at its log end (Raft 5.3).
        Invariant.check(offset <= log.endOffset(), "raft-commit",
                "high watermark %d, but the log ends at %d", offset, log.endOffset());
        if (offset > highWatermark) {
            highWatermark = offset;
            out.add(new RaftEffect.CommitAdvanced(offset));
        }
    }

    /**
     * Advances the high watermark to the leader's high watermark, capped at the log end offset. The first time that the
     * log reaches the leader's high watermark, marks this replica as caught up and reports the high watermark even if
     * it is unchanged.
     */
    void commitOfLeader(long offset) {
        boolean first = !caughtUp && offset <= log.endOffset();
        caughtUp |= first;
        if (first && offset <= highWatermark) {
            out.add(new RaftEffect.CommitAdvanced(highWatermark));
        }
        commit(Math.min(offset, log.endOffset()));
    }
}
