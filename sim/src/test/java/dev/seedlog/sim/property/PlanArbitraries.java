package dev.seedlog.sim.property;

import dev.seedlog.base.Nanos;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.FaultGenerator;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.plan.FaultMix;
import dev.seedlog.sim.plan.FaultTargets;
import dev.seedlog.sim.plan.PlanDefaults;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.plan.Target;
import dev.seedlog.sim.plan.TransactionGenerator;
import dev.seedlog.sim.plan.WorkloadGenerator;
import dev.seedlog.sim.workload.plan.AdminAction;
import dev.seedlog.sim.workload.plan.AdminPlan;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.plan.ConsumerPlan;
import dev.seedlog.sim.workload.plan.MemberPlan;
import dev.seedlog.sim.workload.plan.ProducerPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Provide;

/**
 * Arbitraries for the five components of a plan. They are independent of each other: faults name roles, or nodes and
 * clients that most plans have, and a fault without its target is skipped.
 */
abstract class PlanArbitraries {

    private static final long DURATION_NANOS = PlanDefaults.settings(List.of()).durationNanos();
    private static final int BATCHES = 100;
    private static final int KINDS_PER_RUN = 7;
    private static final Target LEADER = new Target.Leader("topic-0", 0);
    private static final List<Target> NODES = List.of(new Target.Node(1), new Target.Node(2), new Target.Node(3));

    /** Two or three brokers that replicate every partition. */
    @Provide
    Arbitrary<SimTopology> clusters() {
        Arbitrary<Topology> nodes = Arbitraries.of(Topology.of(1, 2, 1), Topology.combined(3), Topology.separate(1, 3));
        return Combinators.combine(nodes, Arbitraries.of(2, 1)).as(PlanArbitraries::replicated);
    }

    /** Three or five controllers, and one broker. */
    @Provide
    Arbitrary<SimTopology> quorums() {
        return Combinators.combine(Arbitraries.of(3, 5), Arbitraries.of(1, 0))
                .as((controllers, combined) -> new SimTopology(Topology.of(controllers, 1, combined), 1, Map.of()));
    }

    private static SimTopology replicated(Topology nodes, int minIsr) {
        return PlanDefaults.topology(nodes, nodes.defaultReplicationFactor())
                .withReplication("min.insync.replicas", String.valueOf(minIsr));
    }

    /** Settings within the fault budget. Each internal topic has one partition, whose leader is the coordinator. */
    @Provide
    Arbitrary<RunSettings> settings() {
        return Combinators.combine(Arbitraries.of("1", "2"), Arbitraries.of("false", "true"))
                .as((shards, flushedAcks) -> PlanDefaults.settings(List.of()).with(Map.of(
                        RunSettings.SHARDS, shards,
                        RunSettings.FLUSHED_ACKS, flushedAcks,
                        "metadata.max.idle.interval.ms", "0")));
    }

    /** Producers and consumers without a group. */
    @Provide
    Arbitrary<WorkloadPlan> records() {
        return generated(random -> workload(random)
                .retainClients(client -> client instanceof ProducerPlan || client instanceof ConsumerPlan));
    }

    /** Producers and the members of one or two groups. */
    @Provide
    Arbitrary<WorkloadPlan> groups() {
        return generated(random -> workload(random)
                .retainClients(client -> client instanceof ProducerPlan || client instanceof MemberPlan))
                .filter(workload -> workload.has(MemberPlan.class));
    }

    /** Transactional writers and a reader of committed records; often also a pipeline and list-append clients. */
    @Provide
    Arbitrary<WorkloadPlan> transactions() {
        return generated(random -> new TransactionGenerator(random, DURATION_NANOS, "").generate());
    }

    /** Administrators that add partitions, and write and read a topic configuration as a register. */
    @Provide
    Arbitrary<WorkloadPlan> administrators() {
        return generated(random -> new WorkloadPlan(workload(random).topics().subList(0, 1),
                IntStream.range(0, 2 + random.nextInt(3)).mapToObj(PlanArbitraries::admin).toList()));
    }

    private static ClientPlan admin(int number) {
        ClientSettings client = new ClientSettings("admin-" + number, Nanos.ofSeconds(3), Nanos.ofMillis(20),
                Nanos.ofMillis(500), Map.of());
        return new AdminPlan(client, Nanos.ofMillis(200),
                List.of(AdminAction.ADD_PARTITION, AdminAction.WRITE_REGISTER, AdminAction.READ_REGISTER));
    }

    private static WorkloadPlan workload(RandomSource random) {
        return new WorkloadGenerator(random, DURATION_NANOS, BATCHES, "").generate().forReplicas();
    }

    /** Faults at the leader of a partition, and at any node. */
    @Provide
    Arbitrary<List<Fault>> faults() {
        return faultsAt(LEADER, "producer-0", "consumer-0");
    }

    @Provide
    Arbitrary<List<Fault>> controllerFaults() {
        return faultsAt(Target.ACTIVE_CONTROLLER, "admin-0", "admin-1");
    }

    @Provide
    Arbitrary<List<Fault>> groupFaults() {
        return faultsAt(new Target.Leader(InternalTopics.CONSUMER_OFFSETS, 0), "group-0-member-0", "group-0-member-1");
    }

    @Provide
    Arbitrary<List<Fault>> transactionFaults() {
        return faultsAt(new Target.Leader(InternalTopics.TRANSACTION_STATE, 0), "writer-0", "pipeline-0");
    }

    /** The seed of the noise. */
    @Provide
    Arbitrary<Long> noise() {
        return Arbitraries.randomValue(Random::nextLong);
    }

    /** Half of the faults of nodes hit the role. */
    private static Arbitrary<List<Fault>> faultsAt(Target role, String... clientIds) {
        List<Target> nodes = Stream.concat(NODES.stream(), Collections.nCopies(NODES.size(), role).stream()).toList();
        List<Target> clients = Stream.of(clientIds).<Target>map(Target.Client::new).toList();
        FaultTargets targets = new FaultTargets(nodes, nodes, role instanceof Target.Leader ? List.of(role) : List.of(),
                List.of(new Target.MetadataLog(2)), clients, clients);
        return generated(
                random -> new FaultGenerator(random.fork("faults"), mix(random), targets).generate(DURATION_NANOS));
    }

    /** Kills and a few other kinds, more often than in a seed, because the run is shorter. */
    private static FaultMix mix(RandomSource random) {
        Map<FaultKind, Long> meanNanos = new EnumMap<>(Map.of(FaultKind.KILL, Nanos.ofSeconds(6)));
        Map<FaultKind, Integer> permille = new EnumMap<>(FaultKind.class);
        for (int i = 0; i < KINDS_PER_RUN; i++) {
            FaultKind kind = FaultKind.values()[random.nextInt(FaultKind.values().length)];
            if (kind.lasting()) {
                permille.put(kind, 250);
            } else {
                meanNanos.put(kind, Nanos.ofSeconds(4 + random.nextInt(6)));
            }
        }
        return new FaultMix(meanNanos, permille, 300, Nanos.ofSeconds(3));
    }

    private static <T> Arbitrary<T> generated(Function<RandomSource, T> generator) {
        return Arbitraries.randomValue(random -> generator.apply(new SeededRandom(random.nextLong())));
    }
}
