package dev.seedlog.sim.testcluster;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.sim.driver.RealClusterNode;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.report.Timeline;
import dev.seedlog.sim.rule.JsonFields;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The operations that inject faults into brokers and the network between them. */
record BrokerRoutes(ControlledCluster cluster) {

    private static final List<String> ROLES =
            List.of("id", "leader_of", "coordinator_of", "transaction_coordinator_of", "controller");

    List<Route> routes() {
        return List.of(route("find"), route("kill", BrokerAction.KILL), route("stop", BrokerAction.STOP),
                route("restart", BrokerAction.STOP, BrokerAction.START), route("pause", BrokerAction.PAUSE),
                route("resume", BrokerAction.RESUME), route("isolate", BrokerAction.ISOLATE),
                Route.running("/network/partition", "side other_side", this::partition),
                Route.running("/network/heal", "", request -> heal()),
                Route.returning("/leaders/move", "topic partition to", this::moveLeader),
                Route.returning("/faults/inject", "duration_ms seed", this::injectFaults));
    }

    private Route route(String name, BrokerAction... actions) {
        return Route.returning("/brokers/" + name, String.join(" ", ROLES) + " partition", request -> {
            RealClusterNode node = find(request);
            List.of(actions).forEach(action -> action.apply(cluster, node));
            if (List.of(actions).contains(BrokerAction.START) && cluster.driver().isMajorityRunning()) {
                node.awaitServing();
            }
            return cluster.describe(node);
        });
    }

    private RealClusterNode find(JsonFields request) {
        RealCluster driver = cluster.driver();
        if (ROLES.stream().filter(request::has).count() != 1) {
            throw new IllegalArgumentException("select a broker with exactly one of " + ROLES);
        } else if (request.has("leader_of")) {
            return leaderOf(request.text("leader_of"), request.integer("partition", 0, 0));
        } else if (request.has("coordinator_of")) {
            return driver.coordinatorOf(request.text("coordinator_of"));
        } else if (request.has("transaction_coordinator_of")) {
            Supplier<@Nullable TopicImage> topic =
                    () -> driver.metadata().topics().topic(InternalTopics.TRANSACTION_STATE);
            cluster.await(request, () -> topic.get() == null ? "No transactional producer has started" : null);
            return leaderOf(InternalTopics.TRANSACTION_STATE, CoordinatorRuntime.partitionFor(
                    request.text("transaction_coordinator_of"), requireNonNull(topic.get()).partitionCount()));
        }
        return request.flag("controller") ? driver.activeController() : driver.node(request.integer("id", 1));
    }

    private RealClusterNode leaderOf(String topic, int partition) {
        cluster.driver().requirePartition(topic, partition);
        return cluster.driver().leaderOf(topic, partition);
    }

    private void partition(JsonFields request) {
        List<Long> side = request.list("side", Long.class);
        List<Long> otherSide = request.list("other_side", Long.class);
        if (side.isEmpty() || otherSide.isEmpty() || !Collections.disjoint(side, otherSide)) {
            throw new IllegalArgumentException("a network partition needs different brokers on its two sides");
        }
        cluster.driver().partition(nodes(side), nodes(otherSide));
        cluster.history().addFault("network", "brokers " + side + " are cut off from " + otherSide);
    }

    private List<RealClusterNode> nodes(List<Long> ids) {
        return ids.stream().map(id -> cluster.driver().node(id.intValue())).toList();
    }

    private void heal() {
        cluster.driver().heal();
        cluster.history().addFault("network", "healed");
    }

    /** Makes the new leader the preferred replica, so that automatic leader balancing does not undo the change. */
    private JsonObject moveLeader(JsonFields request) {
        RealCluster driver = cluster.driver();
        String topic = request.text("topic");
        int index = request.integer("partition", 0, 0);
        TopicPartition partition = new TopicPartition(topic, index);
        int leader = leaderOf(topic, index).id();
        List<Integer> replicas =
                new ArrayList<>(requireNonNull(driver.requirePartition(topic, index).partition(index)).replicas());
        List<Integer> candidates = replicas.stream().filter(id -> driver.node(id).isServing()).toList();
        Integer target =
                request.integer("to", 1, candidates.stream().filter(id -> id != leader).findFirst().orElse(-1));
        if (!candidates.contains(target)) {
            throw new IllegalArgumentException(
                    "failed to move the leader of " + partition + ": its available replicas are " + candidates);
        }
        replicas.remove(target);
        replicas.add(0, target);
        cluster.history().addFault(Timeline.TEST, "moves the leader of " + partition + " to broker " + target);
        cluster.client().callAll("reassign " + partition, List.of(PlacementCalls.reassign(partition, replicas)));
        cluster.client().callAll("elect broker " + target, List.of(electPreferred(partition)));
        driver.awaitLeader(topic, index, target);
        return cluster.describe(driver.node(target));
    }

    /** The admin client would keep retrying ELECTION_NOT_NEEDED, which Kafka defines as retriable. */
    private static AdminCall<Boolean> electPreferred(TopicPartition partition) {
        AdminCall<Void> call = PlacementCalls.electPreferred(partition);
        return new SimpleCall<>(call.api(), call.target(), version -> call.request((short) version),
                (body, version) -> {
                    ErrorCode error = call.read(body, version).error();
                    return new AdminCall.Response<>(error == ErrorCode.ELECTION_NOT_NEEDED ? ErrorCode.NONE : error,
                            null, true);
                });
    }

    private JsonObject injectFaults(JsonFields request) {
        int seed = request.integer("seed", 0, ThreadLocalRandom.current().nextInt(1_000_000));
        int durationMs = request.integer("duration_ms", 1_000);
        List<Fault.Scheduled> faults = FaultSchedule.generate(seed, cluster.driver().nodes().size(), durationMs);
        cluster.history().addFault(Timeline.TEST, "injects random faults with seed " + seed);
        new FaultSchedule(cluster).run(faults, durationMs);
        return new JsonObject().put("seed", seed).put("faults", faults.stream().map(Object::toString).toList());
    }
}
