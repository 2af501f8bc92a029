package dev.seedlog.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Uses the bootstrap servers to find dynamic voters whose addresses no longer match the voter set in the log.
 *
 * <p>A voter normally updates its address with UpdateRaftVoter, which requires a leader (KIP-853). If a majority of
 * voters have changed address, however, no leader can be elected using the old addresses. After waiting for half an
 * election timeout, a prospective candidate therefore also sends pre-vote requests to the bootstrap servers, addressing
 * each attempt to a different unresponsive voter. The request contains the voter's node id and directory id, and any
 * other replica rejects it. A response without an error thus locates the voter, and also serves as that voter's
 * pre-vote response. A rejection is useful too, because it names the leader.
 *
 * <p>A discovered address is used until the next pre-vote round, or until the log records a new address for that voter.
 * The address may become stale before then. This is safe, because the receiver of every vote request checks the node id
 * and directory id in the same way.
 */
final class VoterSearch {

    private final KernelState state;
    /** The number of rejected requests per bootstrap server, used to address each retry to a different voter. */
    private final int[] misses;
    private final List<Found> found = new ArrayList<>();
    private long startNanos;

    /** An entry of the voter set, and the address at which that voter has responded. */
    private record Found(Voter voter, Endpoints endpoints) {
    }

    VoterSearch(KernelState state) {
        this.state = state;
        this.misses = new int[state.bootstrapServers.size()];
    }

    /** The peer id of a bootstrap server, whose node id is unknown. -1 means "no node" everywhere. */
    static int peerIdOf(int serverIndex) {
        return -2 - serverIndex;
    }

    /** Clears the discovered addresses at the start of a pre-vote round. */
    void restart() {
        found.clear();
        startNanos = state.now + state.timeouts.electionNanos() / 2;
    }

    /** The addresses to which requests for a voter go. */
    Endpoints endpointsOf(Voter voter) {
        return found.stream().filter(each -> each.voter().equals(voter)).map(Found::endpoints).findFirst()
                .orElse(voter.endpoints());
    }

    /**
     * Asks the bootstrap servers for the voters that have not responded.
     *
     * @param preVote creates the request for a voter
     * @return the time of the next attempt
     */
    long poll(NomineeState nominee, Function<Voter, RaftRequest.Vote> preVote) {
        if (misses.length == 0 || state.controls.lastVersion() < ControlHistory.DYNAMIC_VOTERS_VERSION) {
            return RaftOutput.NO_DEADLINE;
        }
        if (!state.isDue(startNanos)) {
            return startNanos;
        }
        long next = RaftOutput.NO_DEADLINE;
        for (int i = 0; i < misses.length; i++) {
            List<Voter> wanted = possibleAt(state.bootstrapServers.get(i), nominee.unrecorded());
            if (wanted.isEmpty()) {
                continue;
            }
            if (state.peers.isReady(peerIdOf(i), state.timerNow)) {
                state.peers.send(peerIdOf(i), state.bootstrapServers.get(i),
                        preVote.apply(wanted.get(Math.floorMod(misses[i], wanted.size()))), state.now);
            }
            next = Math.min(next, state.peers.readyAt(peerIdOf(i), state.timerNow));
        }
        return next;
    }

    /**
     * Returns the unresponsive voters to look for at a bootstrap server, excluding voters whose requests already go to
     * that address. Returns no voters if another voter has responded at that address.
     */
    private List<Voter> possibleAt(Endpoints server, List<Voter> silent) {
        boolean isTaken = state.voters().voters().stream()
                .anyMatch(
                        voter -> voter.key().id() != state.localId() && !silent.contains(voter) && isAt(voter, server));
        return isTaken ? List.of() : silent.stream().filter(voter -> !isAt(voter, server)).toList();
    }

    private boolean isAt(Voter voter, Endpoints server) {
        return endpointsOf(voter).all().containsAll(server.all());
    }

    /** Handles a bootstrap server's response to a pre-vote request. */
    void onResponse(int peerId, ReplicaKey asked, boolean isThatVoter) {
        int index = peerIdOf(0) - peerId;
        Voter voter = state.voters().voter(asked.id());
        if (isThatVoter && voter != null) {
            found.add(new Found(voter, state.bootstrapServers.get(index)));
        } else {
            misses[index]++;
        }
    }
}
