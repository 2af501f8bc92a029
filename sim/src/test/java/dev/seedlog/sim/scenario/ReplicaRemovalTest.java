package dev.seedlog.sim.scenario;

import static dev.seedlog.sim.driver.ClusterDriver.simulated;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.fill;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.on;
import static dev.seedlog.sim.scenario.BalancerScenariosTest.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.BalancerCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerRequestField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Combines every way to remove a replica with a data loss on the remaining replicas that the controller has not yet
 * detected (seed 771234). Node 1 is the controller, and nodes 2 to 5 are brokers. A reassignment stays in progress as
 * long as its target includes broker 5 and that broker cannot fetch.
 */
class ReplicaRemovalTest {
    private static final String PARTITION = "orders-0";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final int RECORDS = 24;

    /** The ways to remove a replica. */
    private enum Removal {
        COMPLETE(List.of(2, 3), List.of(3), t -> {}, t -> reassign(t, 3, 4)),
        CANCEL(List.of(2, 3), List.of(2, 3), ReplicaRemovalTest::addBroker4, ReplicaRemovalTest::cancel),
        CANCEL_TO_ONE_REPLICA(List.of(2), List.of(2), ReplicaRemovalTest::addBroker4, ReplicaRemovalTest::cancel),
        CANCEL_WHILE_AN_OLD_REPLICA_IS_DOWN(List.of(2, 3), List.of(2), t -> {
            addBroker4(t);
            t.node(3).stop();
        }, ReplicaRemovalTest::cancel),
        CANCEL_IN_THE_BALANCER(List.of(2, 3), List.of(2, 3), t -> {
            t.node(5).isolateFrom(t.node(2)).isolateFrom(t.node(3)).isolateFrom(t.node(4));
            t.balancer().execute(BalancerCalls.ofMove(ORDERS, List.of(4, 5)));
            t.expectIsr(PARTITION, nodes(t, 2, 3, 4));
        }, t -> balance(t, BalancerCalls.of(BalancerAction.CANCEL))),
        REPLACE(List.of(2, 3), List.of(3, 4), ReplicaRemovalTest::addBroker4, t -> reassign(t, 3, 4)),
        REPLACE_WITH_ONE_REPLICA(List.of(2), List.of(4), ReplicaRemovalTest::addBroker4, t -> reassign(t, 4)),
        LOWER_THE_FACTOR(List.of(2, 3, 4), List.of(2, 3), t -> {}, t -> reassign(t, 2, 3)),
        LOWER_THE_FACTOR_TO_ONE(List.of(2, 3), List.of(3), t -> {}, t -> reassign(t, 3)),
        LOWER_THE_FACTOR_IN_THE_BALANCER(List.of(2, 3, 4), List.of(2, 3),
                t -> t.balancer().execute(BalancerAction.BEGIN_MAINTENANCE, t.node(4)),
                t -> balance(t, BalancerCalls.ofReplicationFactor("orders", 2))),
        DECOMMISSION(List.of(2, 3), List.of(3), t -> {},
                t -> balance(t, BalancerCalls.ofBroker(BalancerAction.DECOMMISSION, 2))),
        MOVE_TO_ANOTHER_LOG_DIRECTORY(List.of(2), List.of(3), t -> {
            reassign(t, 2, 3);
            t.expectIsr(PARTITION, nodes(t, 2, 3));
        }, t -> t.operator().moveToDirectory(PARTITION,
                t.node(2).disk().isDirectory("/data/" + PARTITION) ? "/more" : "/data"));

        private final List<Integer> initialReplicas;
        /** The replicas that are in sync before the removal and that it keeps. */
        private final List<Integer> remaining;
        private final Consumer<Scenario> prepare;
        private final Consumer<Scenario> request;

        Removal(List<Integer> initialReplicas, List<Integer> remaining, Consumer<Scenario> prepare,
                Consumer<Scenario> request) {
            this.initialReplicas = initialReplicas;
            this.remaining = remaining;
            this.prepare = prepare;
            this.request = request;
        }
    }

    private enum Loss {
        DISK,
        UNFLUSHED_DATA;

        void inject(SimulatedNode node) {
            if (this == DISK) {
                node.loseDisk();
            } else {
                node.powerCut();
            }
        }
    }

    /** Each remaining replica fails alone, and then all of them fail together. */
    static List<Arguments> lossesOfAll() {
        return failures(remaining -> List.of(remaining));
    }

    static List<Arguments> lossesOfOne() {
        return failures(remaining -> remaining.size() > 1 ? remaining.stream().map(List::of).toList() : List.of());
    }

    /** @param victims returns the sets of brokers that lose data, given the replicas that remain after a removal */
    private static List<Arguments> failures(Function<List<Integer>, List<List<Integer>>> victims) {
        List<Arguments> cases = new ArrayList<>();
        for (Removal removal : Removal.values()) {
            for (Loss loss : Loss.values()) {
                victims.apply(removal.remaining).forEach(each -> cases.add(arguments(removal, loss, each)));
            }
        }
        return cases;
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("lossesOfOne")
    void committedRecordsSurviveAnUndetectedLossOnOneBroker(Removal removal, Loss loss, List<Integer> victims) {
        committedRecordsSurviveAnUndetectedLoss(removal, loss, victims);
    }

    @ParameterizedTest
    @MethodSource("lossesOfAll")
    void committedRecordsSurviveAnUndetectedLoss(Removal removal, Loss loss, List<Integer> victims) {
        try (var t = prepare(removal)) {
            victims.forEach(id -> loss.inject(t.node(id)));
            removal.request.accept(t);
            assertTrue(partition(t).isr().containsAll(victims), "the controller must not have detected the loss yet");

            t.runFor(5_000).cluster().heal();
            t.nodes().stream().filter(node -> !node.isRunning()).forEach(SimulatedNode::start);
            victims.forEach(id -> t.node(id).awaitServing());
            t.cluster().awaitUntil(() -> !partition(t).assignment().isChanging());
            t.consumer().expectReadsExactly(RECORDS);
            t.cluster().awaitUntil(() -> !BalancerImage.of(t.cluster().metadata()).hasWork());
            if (removal == Removal.DECOMMISSION) {
                BalancerScenariosTest.expectRemoved(t, 2);
            }
        }
    }

    @Test
    void aWaitingCancellationCompletesWhenTheMinimumIsrIsLowered() {
        try (var t = withWaitingCancellation()) {
            t.operator().configureTopic("orders", "min.insync.replicas", "1");
            expectReplicasPromptly(t, 2, 3);
        }
    }

    @Test
    void aWaitingCancellationCanBeReplacedByAReassignment() {
        try (var t = withWaitingCancellation()) {
            reassign(t, 2, 4);
            expectReplicasPromptly(t, 2, 4);
        }
    }

    @Test
    void theBalancerReplacesADeadBrokerThatBlocksItsCancellation() {
        try (var t = prepare(Removal.CANCEL_IN_THE_BALANCER)) {
            SimulatedNode leader = t.leaderOf(PARTITION).powerCut();
            Removal.CANCEL_IN_THE_BALANCER.request.accept(t);
            t.expect(leader).fenced();
            t.cluster().heal();

            balance(t, BalancerCalls.ofBroker(BalancerAction.DECOMMISSION, leader.id()));
            t.cluster().awaitUntil(() -> t.cluster().metadata().cluster().broker(leader.id()) == null);
        }
    }

    @Test
    void aReplicaThatIsRemovedAfterAnUncleanElectionIsQuarantined() {
        try (var t = prepare(Removal.LOWER_THE_FACTOR_TO_ONE)) {
            t.cluster().allowDataLoss();
            t.operator().configureTopic("orders", "unclean.leader.election.enable", "true");
            t.node(3).stop();
            t.node(2).isolate();
            reassign(t, 4);
            t.cluster().awaitUntil(() -> partition(t).replicas().equals(List.of(4)));

            SimulatedNode removed = t.node(2).heal();
            t.cluster().awaitUntil(() -> removed.logDirs().stream()
                    .flatMap(path -> removed.disk().names(path, true).stream())
                    .anyMatch(name -> name.contains(PARTITION + "+no-replica")));
        }
    }

    @Test
    void aLeaderInMaintenanceConfirmsTheRemovalIfNoOtherReplicaRemains() {
        try (var t = prepare(Removal.LOWER_THE_FACTOR_TO_ONE)) {
            t.balancer().execute(BalancerAction.BEGIN_MAINTENANCE, t.node(3));
            reassign(t, 3);
            expectReplicasPromptly(t, 3);
        }
    }

    @Test
    void aRemovalDoesNotWaitForAKafkaLeader() {
        try (var t = prepare(Removal.LOWER_THE_FACTOR_TO_ONE)) {
            t.node(3).speak(Dialect.KAFKA_3_9).restart().awaitServing();
            t.expectIsr(PARTITION, nodes(t, 2, 3)).node(3).isolateFrom(t.node(1));
            reassign(t, 3);
            expectReplicasPromptly(t, 3);
        }
    }

    private static Scenario withWaitingCancellation() {
        Scenario t = prepare(Removal.CANCEL_WHILE_AN_OLD_REPLICA_IS_DOWN);
        cancel(t);
        cancel(t);
        t.runFor(5_000).producer().send(1).expectAcked(1);
        assertEquals(List.of(2, 3, 4), partition(t).replicas(), "only the empty replica on broker 5 is removed");
        return t;
    }

    private static Scenario prepare(Removal removal) {
        Scenario t = Scenario.on(simulated(removal.ordinal()).controllers(1).brokers(4)
                .brokerConfig("log.dirs", "/data,/more").config("broker.session.timeout.ms", "20000"));
        on(t, "orders", removal.initialReplicas.stream().mapToInt(id -> id).toArray());
        t.operator().configureTopic("orders", "min.insync.replicas", "2");
        removal.prepare.accept(t);
        return fill(t, "orders");
    }

    private static void addBroker4(Scenario t) {
        t.node(5).stop();
        reassign(t, 4, 5);
        t.cluster().awaitUntil(() -> partition(t).isr().containsInt(4));
    }

    private static void expectReplicasPromptly(Scenario t, Integer... brokers) {
        assertEquals(Set.of(brokers), Set.copyOf(partition(t.runFor(1_000)).replicas()));
    }

    private static void reassign(Scenario t, int... brokers) {
        sendToController(t, PlacementCalls.reassign(ORDERS, IntStream.of(brokers).boxed().toList()));
    }

    private static void cancel(Scenario t) {
        sendToController(t, PlacementCalls.cancelReassignment(ORDERS));
    }

    private static void balance(Scenario t, BalancerRequestField request) {
        sendToController(t, BalancerCalls.execute(request));
    }

    /** An admin client could choose a failed broker, and wait for it until the controller has detected the failure. */
    private static void sendToController(Scenario t, AdminCall<?> call) {
        short version = call.highestVersion();
        var response = t.cluster().call(t.node(1).controllerAddress(), call.api(), version, call.request(version),
                AlterPartitionReassignmentsResponse::read);
        assertEquals(0, response.errorCode(), response.errorMessage());
        response.responses().forEach(topic -> assertEquals(0, topic.partitions().get(0).errorCode()));
    }

    private static SimulatedNode[] nodes(Scenario t, int... ids) {
        return IntStream.of(ids).mapToObj(t::node).toArray(SimulatedNode[]::new);
    }

    private static PartitionImage partition(Scenario t) {
        return topic(t, "orders").partition(0);
    }
}
