package dev.seedlog.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Node 1 starts with a log in which the voters 2 and 3 have their old addresses. Nothing responds at other ones. */
class VoterSearchTest {

    private static final long STEP_NANOS = 10 * TestCluster.MS;
    private static final Endpoints FIRST = TestCluster.endpoints(8);
    private static final Endpoints SECOND = TestCluster.endpoints(9);

    private static ReplicaKey key(int id) {
        return new ReplicaKey(id, new Uuid(7, id));
    }

    private static RaftKernel kernel(List<Endpoints> bootstrapServers) {
        ControlHistory controls = new ControlHistory(VoterSet.EMPTY);
        controls.add(new ControlRecord.Version(0, ControlHistory.DYNAMIC_VOTERS_VERSION));
        controls.add(new ControlRecord.Voters(1, new VoterSet(
                Stream.of(1, 2, 3).map(id -> Voter.of(key(id), TestCluster.endpoints(id))).toList())));
        TestLog log = new TestLog();
        log.entries.addAll(List.of(new TestEntry(1, "version"), new TestEntry(1, "voters")));
        return new RaftKernel(
                new RaftKernel.Setup(new RaftIdentity(TestCluster.CLUSTER_ID, key(1), TestCluster.endpoints(1)),
                        RaftTimeouts.DEFAULT, log, controls, bootstrapServers),
                new QuorumState(1, 2, ReplicaKey.NONE), new SeededRandom(1));
    }

    /**
     * Runs node 1 until it passes the pre-vote and requests votes, or for at most a minute.
     *
     * @param nodes the node id at each bootstrap server; each node grants the pre-votes that are addressed to it
     * @return the destination of each vote request, by voter id
     */
    private static Map<Integer, Endpoints> votesAmong(Map<Endpoints, Integer> nodes) {
        RaftKernel kernel = kernel(nodes.keySet().stream().sorted(Comparator.comparing(Endpoints::toString)).toList());
        Map<Integer, Endpoints> votes = new TreeMap<>();
        Queue<RaftInput> inputs = new ArrayDeque<>(List.of(new RaftInput.Start()));
        for (long now = 0; votes.isEmpty() && now < Nanos.ofSeconds(60); now += STEP_NANOS) {
            RaftInput input = inputs.isEmpty() ? new RaftInput.TimerFired() : inputs.poll();
            for (RaftEffect effect : kernel.step(input, now).effects()) {
                if (effect instanceof RaftEffect.PersistQuorumState persist) {
                    inputs.add(new RaftInput.QuorumStatePersisted(persist.generation()));
                } else if (effect instanceof RaftEffect.SendRequest send
                        && send.request() instanceof RaftRequest.Vote vote) {
                    if (!vote.preVote()) {
                        votes.put(vote.voter().id(), send.destination());
                    } else if (nodes.containsKey(send.destination())) {
                        inputs.add(new RaftInput.ResponseReceived(send.correlationId(),
                                response(vote, nodes.get(send.destination()))));
                    }
                }
            }
        }
        return votes;
    }

    private static RaftResponse response(RaftRequest.Vote vote, int id) {
        boolean isMeant = vote.voter().equals(key(id));
        return new RaftResponse.Vote(isMeant ? ErrorCode.NONE : ErrorCode.INVALID_VOTER_KEY,
                new LeaderInfo(vote.epoch(), -1, Endpoints.NONE), isMeant);
    }

    @Test
    void findsAVoterWhenAnotherBootstrapServerIsAnObserver() {
        assertEquals(Map.of(2, TestCluster.endpoints(2), 3, SECOND), votesAmong(Map.of(FIRST, 4, SECOND, 3)));
    }

    @Test
    void aVoterIsFoundAtTheOldAddressOfAnother() {
        assertEquals(TestCluster.endpoints(2), votesAmong(Map.of(TestCluster.endpoints(2), 3)).get(3));
    }

    @Test
    void observersDoNotCountTowardsAMajority() {
        assertEquals(Map.of(), votesAmong(Map.of(FIRST, 4, SECOND, 5)));
    }
}
