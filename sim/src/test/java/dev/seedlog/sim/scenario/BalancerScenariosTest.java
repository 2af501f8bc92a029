package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.TopicOption.minIsr;
import static dev.seedlog.sim.scenario.TopicOption.partitions;
import static dev.seedlog.sim.scenario.TopicOption.replicas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.client.TestClients;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerPlanField;
import dev.seedlog.wire.extension.BalancerRequestField;
import dev.seedlog.wire.frame.Dialect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Balances, decommissions and maintenance. Node 1 is the controller, unless a scenario says otherwise. The references
 * are bugs that other balancers had.
 */
class BalancerScenariosTest {
    private static final String AUTO = "seedlog.balancer.auto.enable";
    static final String THROTTLE = "seedlog.balancer.throttle.bytes.per.second";
    static final String MAX_MOVES = "seedlog.balancer.max.reassignments.per.broker";
    private static final String DEAD_TIMEOUT = "seedlog.balancer.dead.broker.timeout.ms";
    static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
    private static final String FOLLOWERS = "follower.replication.throttled.replicas";
    static final String SLOW = "1";
    static final String FAST = "1000000";

    /** Brokers 2 and up. With small fetches, the slow throttle keeps a move running. */
    static SimulatedCluster.Builder brokers(long seed, int count) {
        return simulated(seed).controllers(1).brokers(count).config("replica.fetch.max.bytes", "200");
    }

    /** Creates {@code orders} with records while the last broker is down, and starts that broker again. */
    private static Scenario withEmptyBroker(SimulatedCluster.Builder cluster, int partitions, int replicas) {
        Scenario t = Scenario.on(cluster);
        SimulatedNode last = t.nodes().getLast().stop();
        fill(t.topic("orders", partitions(partitions), replicas(replicas)), "orders");
        last.start().awaitServing();
        return t;
    }

    static Scenario fill(Scenario t, String topic) {
        var producer = t.producer();
        for (int partition : topic(t, topic).partitions().keySet()) {
            for (int batch = 0; batch < 8; batch++) {
                producer.to(topic + "-" + partition).send(3).expectAllAcked();
            }
        }
        return t;
    }

    static Scenario on(Scenario t, String topic, int... replicas) {
        SimulatedNode[] nodes = IntStream.of(replicas).mapToObj(t::node).toArray(SimulatedNode[]::new);
        t.topic(topic, replicas(nodes.length)).operator().move(topic + "-0", nodes);
        return t.expectIsr(topic + "-0", nodes);
    }

    static TopicImage topic(Scenario t, String name) {
        return t.cluster().metadata().topics().topic(name);
    }

    private static List<PartitionImage> allPartitions(Scenario t) {
        return t.cluster().metadata().topics().byId().values().stream()
                .flatMap(topic -> topic.partitions().values().stream()).toList();
    }

    private static List<Long> count(Scenario t, BiPredicate<PartitionImage, Integer> counts) {
        return t.cluster().brokers().stream()
                .map(node -> allPartitions(t).stream().filter(each -> counts.test(each, node.id())).count()).toList();
    }

    private static List<Long> replicaCounts(Scenario t) {
        return count(t, (partition, id) -> partition.replicas().containsInt(id));
    }

    private static List<Long> leaderCounts(Scenario t) {
        return count(t, (partition, id) -> partition.leader() == id);
    }

    static List<String> throttles(Scenario t) {
        List<String> found = new ArrayList<>();
        t.cluster().metadata().configs().byResource().forEach((resource, values) -> values.forEach((key, value) -> {
            if (key.matches("(leader|follower)\\.replication\\.throttled.*")) {
                found.add(resource.name() + " " + key + "=" + value);
            }
        }));
        return found;
    }

    /** The end of the scenario starts the node again, and it must then join as a new broker. */
    static void expectRemoved(Scenario t, int id) {
        assertFalse(isRegistered(t, id));
        t.node(id).stop();
    }

    private static boolean isRegistered(Scenario t, int id) {
        return t.cluster().metadata().cluster().broker(id) != null;
    }

    private static BalancerRequestField removal(int id) {
        return BalancerCalls.ofBroker(BalancerAction.DECOMMISSION, id);
    }

    private static double metric(Scenario t, String name) {
        return t.controller().metric("kafka.controller:type=Balancer,name=" + name);
    }

    @Test
    void aNewBrokerGetsItsShareOnlyWhenAskedAndTheControllerMayFail() {
        try (var t = withEmptyBroker(simulated(1).controllers(3).brokers(4).shards(2).config(MAX_MOVES, "2"), 12, 3)) {
            var producer = t.producer().acksAll().to("orders-0").sendEvery(200);
            BalancerPlanField plan = t.balancer().plan(BalancerCalls.of(BalancerAction.BALANCE));
            assertEquals(9, plan.brokers().get(3).replicasAfter());
            assertTrue(plan.copiedBytes() > 0);
            assertEquals(List.of(12L, 12L, 12L, 0L), replicaCounts(t.runFor(20_000)));

            t.balancer().balance().expectMove();
            t.controller().kill();
            t.balancer().expectRest();

            assertEquals(List.of(9L, 9L, 9L, 9L), replicaCounts(t));
            assertEquals(List.of(3L, 3L, 3L, 3L), leaderCounts(t));
            assertEquals(List.of(), throttles(t));
            producer.rest().expectAllAcked();
        }
    }

    @Test
    void movesAreFewThrottledAndNamedWhenTheyDoNotCatchUp() {
        try (var t = withEmptyBroker(brokers(2, 2).config(THROTTLE, SLOW).config(MAX_MOVES, "2"), 12, 1)) {
            t.balancer().balance();
            t.runFor(30_000).balancer().expectStall("is not catching up on broker 3");

            assertEquals(2, allPartitions(t).stream().filter(each -> each.assignment().isChanging()).count());
            assertEquals(List.of(2.0, 4.0),
                    List.of(metric(t, "RunningReassignments"), metric(t, "WaitingReassignments")));
            assertTrue(metric(t, "RemainingBytes") > 0 && metric(t, "Stalls") > 0);

            t.operator().configure(THROTTLE, FAST);
            t.balancer().expectRest();
            assertEquals(List.of(6L, 6L), replicaCounts(t));
        }
    }

    /** cruise-control#695. */
    @Test
    void aDeadBrokerIsRemovedWithoutItsFigures() {
        try (var t = fill(Scenario.on(brokers(3, 4)).topic("orders", partitions(4), minIsr(2)), "orders")) {
            t.expect(t.node(5).kill()).fenced();
            t.node(1).restart();
            assertTrue(t.balancer().plan(removal(5)).copiedBytes() > 0);

            t.balancer().decommission(t.node(5)).expectRest();

            assertEquals(List.of(4L, 4L, 4L, 0L), replicaCounts(t));
            assertFalse(isRegistered(t, 5));
        }
    }

    /** cruise-control#1318 and #1350. */
    @Test
    void aTopicThatIsDeletedDuringItsMoveEndsNothingElse() {
        try (var t = withEmptyBroker(brokers(4, 3).config(THROTTLE, SLOW).config(MAX_MOVES, "20"), 4, 2)) {
            t.cluster().createTopic(TopicSpec.named("doomed").replicas(2, 3));
            t.operator().configure(MAX_MOVES, "0");
            t.balancer().decommission(t.node(2));
            t.operator().configure(MAX_MOVES, "20");
            t.cluster().stepUntil(() -> topic(t, "doomed").partition(0).assignment().isChanging());
            t.node(4).pause();

            t.operator().deleteTopic("doomed").configure(THROTTLE, FAST);
            t.node(4).resume();
            t.balancer().expectRest();

            assertEquals(List.of(0L, 4L, 4L), replicaCounts(t));
            expectRemoved(t, 2);
            assertEquals(List.of(), throttles(t));
        }
    }

    /** redpanda#5572 and #5894; Strimzi's proposal 151. */
    @Test
    void aBrokerThatIsBeingEmptiedGetsNothingAndACancellationSparesIt() {
        try (var t = withEmptyBroker(brokers(5, 3).config(THROTTLE, SLOW), 6, 1)) {
            t.balancer().balance().expectMove();

            t.balancer().decommission(t.node(4)).decommission(t.node(2))
                    .execute(BalancerCalls.of(BalancerAction.CANCEL));
            t.topic("new", partitions(4), replicas(1)).runFor(5_000);

            assertTrue(topic(t, "new").partitions().values().stream().allMatch(each -> each.replicas().contains(3)));
            expectRemoved(t, 4);
            assertEquals("evacuation", t.balancer().expectMove().reason());
            assertEquals("Broker 2 is being decommissioned, so it cannot receive new replicas.",
                    t.balancer().rejection(BalancerCalls.ofMove(new TopicPartition("new", 0), List.of(2))));
            t.operator().configure(THROTTLE, FAST);
            t.balancer().expectRest();
            assertEquals(List.of(0L, 10L, 0L), replicaCounts(t));
            expectRemoved(t, 2);
        }
    }

    /** redpanda#5894. */
    @Test
    void aNewControllerTakesNoBrokerForLongDead() {
        var cluster = brokers(6, 4).config(AUTO, "true").config(DEAD_TIMEOUT, "40000");
        try (var t = fill(Scenario.on(cluster).topic("orders", partitions(4)), "orders")) {
            t.balancer().expectRest();
            t.node(5).kill();
            t.runFor(30_000).node(1).restart();

            assertEquals(List.of(3L, 3L, 3L, 3L), replicaCounts(t.runFor(30_000)));

            t.runFor(15_000).balancer().expectRest();
            assertEquals(List.of(4L, 4L, 4L, 0L), replicaCounts(t));
            assertTrue(isRegistered(t, 5));

            t.node(5).start().awaitServing();
            t.balancer().expectRest();
            assertEquals(List.of(3L, 3L, 3L, 3L), replicaCounts(t));
        }
    }

    /** Seed 9310392. The paused broker delays the next plan, which waits for all log sizes. */
    @Test
    void anOutdatedPlanDoesNotDropTheRackOfABrokerThatHasReturned() {
        var cluster = brokers(6, 3).config(AUTO, "true").config(DEAD_TIMEOUT, "1000").config(MAX_MOVES, "0")
                .config("broker.rack", "a").nodeConfig(4, "broker.rack", "b");
        try (var t = on(Scenario.on(cluster), "orders", 2, 4)) {
            t.expect(t.node(4).kill()).fenced();
            t.balancer().decommission(t.node(4));
            t.node(3).pause();
            t.node(4).start().awaitServing();
            t.operator().configure(MAX_MOVES, "5");
            t.runFor(1_000).node(3).resume();

            assertEquals(List.of(2, 4), topic(t.runFor(10_000), "orders").partition(0).replicas());
        }
    }

    /** Seed 136484895878: a new target for a running reassignment was mistaken for a lower replication factor. */
    @Test
    void anOutdatedPlanDoesNotDropARackFromARunningReassignment() {
        var cluster = brokers(6, 4).config(AUTO, "true").config(DEAD_TIMEOUT, "1000")
                .config("broker.rack", "a").nodeConfig(4, "broker.rack", "b");
        try (var t = on(Scenario.on(cluster), "orders", 2, 4)) {
            t.cluster().partition(List.of(t.node(2), t.node(4)), List.of(t.node(3), t.node(5)));
            t.balancer().decommission(t.node(2));
            t.cluster().awaitUntil(() -> topic(t, "orders").partition(0).assignment().isChanging());
            List<Integer> target = topic(t, "orders").partition(0).assignment().target();
            t.operator().configure(MAX_MOVES, "0");
            t.expect(t.node(4).kill()).fenced();
            t.balancer().decommission(t.node(4));
            t.node(5).pause();
            t.node(4).start().awaitServing();
            t.operator().configure(MAX_MOVES, "5");
            t.runFor(1_000).node(5).resume();

            assertEquals(target, topic(t.runFor(10_000), "orders").partition(0).assignment().target());
            t.balancer().execute(BalancerAction.CANCEL_DECOMMISSION, t.node(2));
        }
    }

    /** redpanda#12069. */
    @Test
    void aFullDiskIsRelievedWhileAnotherBrokerIsInMaintenance() {
        var cluster = brokers(7, 3).config(AUTO, "true").config("seedlog.balancer.max.disk.percent", "50");
        try (var t = fill(Scenario.on(cluster).topic("orders", partitions(6), replicas(1)), "orders")) {
            t.balancer().execute(BalancerAction.BEGIN_MAINTENANCE, t.node(3)).expectRest();

            t.node(2).disk().setCapacity(1L << 30);
            t.node(2).disk().fillUpTo(400L << 20);

            t.balancer().expectStall("broker 2 is too full");
            t.cluster().awaitUntil(() -> replicaCounts(t).equals(List.of(0L, 2L, 4L)));
            t.node(2).disk().fillUpTo(1L << 30);
            t.balancer().expectRest();
        }
    }

    /** redpanda#26054. */
    @Test
    void anOnlyReplicaThatIsOfflineIsNamedAndWaitedFor() {
        try (var t = fill(on(on(Scenario.on(brokers(8, 3)), "sole", 2), "pair", 2, 3), "sole")) {
            t.expect(t.node(2).kill()).fenced();
            assertEquals("Partition sole-0 cannot leave broker 2, because it has no leader to copy from; use --force to"
                    + " reassign the other partitions in the meantime.", t.balancer().rejection(removal(2)));

            t.balancer().execute(BalancerCalls.ofDecommission(2, true, false))
                    .expectStall("sole-0 cannot leave broker 2");
            assertEquals(List.of(1L, 1L, 1L), replicaCounts(t.runFor(20_000)));

            t.node(2).start();
            t.balancer().expectRest();
            expectRemoved(t, 2);
        }
    }

    /** redpanda#26282. */
    @Test
    void aLimitOfNoMovesPausesAndSwitchingOffEndsTheAutomaticOnes() {
        try (var t = withEmptyBroker(brokers(9, 2).config(THROTTLE, SLOW).config(MAX_MOVES, "0"), 6, 1)) {
            t.operator().configure(AUTO, "true");
            t.balancer().expectStall(MAX_MOVES + " is 0");
            t.operator().configure(MAX_MOVES, "5");
            t.balancer().expectMove();

            t.operator().configure(AUTO, "false");
            t.balancer().expectRest();

            assertEquals(List.of(6L, 0L), replicaCounts(t));
            assertEquals(List.of(), throttles(t));
        }
    }

    /** Confluent's Self-Balancing left the broker excluded. */
    @Test
    void aDecommissionOutlastsTheSwitchAndItsCancellationEndsTheExclusion() {
        try (var t = withEmptyBroker(brokers(10, 2).config(THROTTLE, SLOW), 4, 1)) {
            t.operator().configure(AUTO, "true");
            t.balancer().decommission(t.node(2));
            t.operator().configure(AUTO, "false");
            assertEquals("evacuation", t.runFor(15_000).balancer().expectMove().reason());

            t.balancer().execute(BalancerAction.CANCEL_DECOMMISSION, t.node(2)).expectRest();

            t.topic("new", partitions(2), replicas(2));
            assertEquals(List.of(6L, 2L), replicaCounts(t));
        }
    }

    @Test
    void anOperatorsReassignmentsAndThrottlesStay() {
        try (var t = withEmptyBroker(brokers(11, 2).config(THROTTLE, SLOW), 6, 1)) {
            t.operator().configureTopic("orders", FOLLOWERS, "0:3").configureBroker(t.node(3), FOLLOWER_RATE, "2")
                    .move("orders-0", t.node(3));
            t.balancer().balance().expectMove();
            t.operator().configureBroker(t.node(2), "leader.replication.throttled.rate", SLOW);
            assertEquals(3, allPartitions(t).stream().filter(each -> each.assignment().isChanging()).count());

            t.balancer().execute(BalancerCalls.of(BalancerAction.CANCEL)).expectRest();

            assertEquals(List.of(6L, 1L), replicaCounts(t));
            assertEquals(List.of("orders " + FOLLOWERS + "=0:3", "2 leader.replication.throttled.rate=1",
                    "3 " + FOLLOWER_RATE + "=2"), throttles(t));
            t.operator().liftThrottle("orders");
        }
    }

    @Test
    void aMoveToABrokerThatDiesGoesToAnother() {
        try (var t = fill(on(Scenario.on(brokers(12, 3).config(THROTTLE, SLOW)), "orders", 2), "orders")) {
            int first = t.balancer().decommission(t.node(2)).expectMove().to().getInt(0);

            t.node(first).kill();
            t.operator().configure(THROTTLE, FAST);
            t.balancer().expectStall("orders-0 is waiting for broker " + first + ", which is down");

            t.runFor(30_000).balancer().expectRest();
            assertEquals(List.of(7 - first), topic(t, "orders").partition(0).replicas());
            expectRemoved(t, 2);
        }
    }

    @Test
    void theReplicationFactorAndOnePartitionChange() {
        try (var t =
                fill(Scenario.on(brokers(13, 3)).topic("orders", partitions(3), replicas(1), minIsr(2)), "orders")) {
            t.balancer().execute(BalancerCalls.ofReplicationFactor("orders", 3)).expectRest();
            assertEquals(List.of(3L, 3L, 3L), replicaCounts(t));

            t.balancer().execute(BalancerCalls.ofReplicationFactor("orders", 2)).expectRest();
            assertEquals(List.of(2L, 2L, 2L), replicaCounts(t));

            for (List<Integer> chosen : List.of(List.of(4, 2), List.of(2, 4), List.of(3, 2))) {
                t.balancer().execute(BalancerCalls.ofMove(new TopicPartition("orders", 1), chosen)).expectRest();
                assertEquals(chosen, topic(t, "orders").partition(1).replicas());
                t.expectLeader("orders-1", t.node(chosen.get(0)));
            }
        }
    }

    @Test
    void aBrokerInMaintenanceLeadsOnlyWhileNoOtherCan() {
        try (var t = on(on(Scenario.on(brokers(14, 2)), "orders", 2, 3), "sole", 2)) {
            t.balancer().execute(BalancerAction.BEGIN_MAINTENANCE, t.node(2));
            t.expectLeader("orders-0", t.node(3));
            assertEquals(List.of(1L, 5L), leaderCounts(t.topic("new", partitions(4), replicas(2))));

            t.expectIsr("orders-0", t.node(2).restart(), t.node(3));
            t.node(3).stop();
            t.expectLeader("orders-0", t.node(2));
            t.node(3).start();
            t.expectLeader("orders-0", t.node(3));

            t.expectIsr("orders-0", t.node(2), t.node(3)).runFor(2_000);
            t.balancer().execute(BalancerAction.END_MAINTENANCE, t.node(2));
            t.cluster().awaitUntil(() -> leaderCounts(t).equals(List.of(4L, 2L)));
        }
    }

    @Test
    void aVoterLeavesLastAndOnlyBesideAMajorityOfTheOthers() {
        var cluster = simulated(15).brokers(3).dynamicVoters().config("controller.quorum.auto.join.enable", "true");
        try (var t = Scenario.on(cluster)) {
            t.runFor(5_000).voters().expect(t.node(1), t.node(2), t.node(3));
            fill(on(t, "orders", 1), "orders").node(3).kill();

            t.balancer().decommission(t.node(1)).expectStall("broker 1 stays a voter");
            t.runFor(10_000).voters().expect(t.node(1), t.node(2), t.node(3));
            assertFalse(isRegistered(t, 1));
            assertEquals(List.of("Broker 1 is already unregistered. Restart it to rejoin the cluster."),
                    t.balancer().plan(BalancerCalls.ofBroker(BalancerAction.CANCEL_DECOMMISSION, 1)).notes());

            t.node(3).start();
            t.balancer().expectRest();
            t.runFor(10_000).voters().expect(t.node(2), t.node(3));

            long stopNanos = t.cluster().nowNanos();
            t.node(1).stop();
            assertTrue(t.cluster().nowNanos() - stopNanos < Nanos.ofSeconds(2), "it waits for no controller");
        }
    }

    @Test
    void aNodeCanStayAVoterWithoutItsBroker() {
        var cluster = simulated(16).brokers(3).dynamicVoters().config("controller.quorum.auto.join.enable", "true");
        try (var t = Scenario.on(cluster)) {
            t.runFor(5_000).voters().expect(t.node(1), t.node(2), t.node(3));
            fill(on(t, "orders", 1), "orders").balancer().execute(BalancerCalls.ofDecommission(1, false, true))
                    .expectRest();

            assertFalse(isRegistered(t, 1));
            t.runFor(10_000).voters().expect(t.node(1), t.node(2), t.node(3));
            t.node(1).stop();
        }
    }

    /** No request is in flight when the coordinator goes, so no error makes the client search again. */
    @Test
    void aClientFindsTheSuccessorOfACoordinatorThatIsGoneForGood() {
        var cluster = brokers(18, 2).config("offsets.topic.num.partitions", "1")
                .config("offsets.topic.replication.factor", "1");
        try (var t = Scenario.on(cluster).topic("orders", replicas(1))) {
            t.operator().commit("billing", "orders-0", 0);
            SimulatedNode coordinator = t.leaderOf("__consumer_offsets-0");

            t.balancer().decommission(coordinator).expectRest();
            expectRemoved(t, coordinator.id());

            t.runFor(1_000).operator().commit("billing", "orders-0", 0);
        }
    }

    @Test
    void impossibleRequestsGetOneSentenceAndChangeNothing() {
        var cluster = brokers(16, 4).config("broker.rack", "a").nodeConfig(5, "broker.rack", "b");
        try (var t = fill(Scenario.on(cluster).topic("orders", minIsr(2)), "orders")) {
            t.operator().configure(MAX_MOVES, "0");
            var balancer = t.balancer();
            var orders = new TopicPartition("orders", 0);
            int first = topic(t, "orders").partition(0).replicas().stream().min(Integer::compare).orElseThrow();

            assertEquals("There is no broker 9; the brokers are 2, 3, 4, 5.", balancer.rejection(removal(9)));
            assertEquals("Partition orders-0 cannot leave broker 5, because it would span fewer racks: all available"
                    + " brokers are in racks that already have a replica; add a broker to its rack, or accept that"
                    + " with --force.",
                    balancer.rejection(removal(5)));
            assertEquals("The replication factor must be between 1 and 4, the number of brokers.",
                    balancer.rejection(BalancerCalls.ofReplicationFactor("orders", 5)));
            assertEquals("Topic orders has min.insync.replicas=2; lower that setting before you lower the"
                    + " replication factor.",
                    balancer.rejection(BalancerCalls.ofReplicationFactor("orders", 1)));
            assertEquals("There is no topic other.", balancer.rejection(BalancerCalls.ofReplicationFactor("other", 1)));
            assertEquals("Partition orders-0 has 3 replicas, so specify that many distinct brokers.",
                    balancer.rejection(BalancerCalls.ofMove(orders, List.of(2, 2, 3))));
            assertFalse(BalancerImage.of(t.cluster().metadata()).hasWork());

            balancer.decommission(t.node(first));
            assertEquals("Without broker 4 and " + first + ", which is being removed too, 2 brokers remain, but topic"
                    + " orders has 3 replicas; add a broker, or lower the replication factor first.",
                    balancer.rejection(removal(4)));
            balancer.execute(BalancerAction.CANCEL_DECOMMISSION, t.node(first));

            t.cluster().brokers().forEach(node -> node.disk().setCapacity(10L << 30));
            t.cluster().brokers().forEach(node -> node.disk().fillUpTo(1_400L << 20));
            t.runFor(4_000);
            assertTrue(balancer.rejection(removal(first)).contains("no suitable broker has capacity"));
        }
    }

    @Test
    void aFloodOfPlansIsLimited() {
        try (var t = Scenario.on(simulated(19).brokers(1))) {
            List<String> outcomes = new ArrayList<>();
            for (int client = 0; client < 20; client++) {
                TestClients.start(t.cluster(), "operator-" + client,
                        (env, cluster) -> new AdminClient(env, cluster, Nanos.ofSeconds(30))
                                .call(BalancerCalls.plan(BalancerCalls.of(BalancerAction.BALANCE)),
                                        new AdminListener<>() {
                                            @Override
                                            public void onDone(BalancerPlanField plan) {
                                                outcomes.add("planned");
                                            }

                                            @Override
                                            public void onFailed(ErrorCode error, String message, boolean certain) {
                                                outcomes.add(message);
                                            }
                                        }));
            }
            t.cluster().awaitUntil(() -> outcomes.size() == 20);

            assertEquals(16, Collections.frequency(outcomes, "planned"), outcomes.toString());
            assertEquals("The controller already has 16 pending plan requests; try again later.", outcomes.get(0));
        }
    }

    @Test
    void kafkasControllerIsNamedAsTheReason() {
        try (var t = Scenario.on(brokers(17, 2))) {
            t.node(1).speak(Dialect.KAFKA_3_9).restart();
            t.runFor(5_000);

            assertEquals("The active controller does not support the balancer. Run Seedlog on all"
                    + " controllers, or use kafka-reassign-partitions.sh.", t.balancer().rejection(removal(2)));
        }
    }
}
