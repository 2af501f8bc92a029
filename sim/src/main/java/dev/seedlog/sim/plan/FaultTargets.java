package dev.seedlog.sim.plan;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.env.RandomSource;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.workload.admin.SetupProgram;
import dev.seedlog.sim.workload.admin.TopicUserProgram;
import dev.seedlog.sim.workload.plan.TransactionPlan;
import dev.seedlog.sim.workload.plan.WorkerPlan;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The candidate targets from which {@link FaultGenerator} chooses. No faults are generated for a scope that has no
 * targets.
 *
 * @param nodes nodes, by id or by role
 * @param brokers the nodes with the broker role
 * @param leaders the leaders of replicated partitions
 * @param metadataLogs the metadata logs that may be corrupted
 * @param clients all clients
 * @param killableClients the clients that may be killed
 */
public record FaultTargets(
        List<Target> nodes,
        List<Target> brokers,
        List<Target> leaders,
        List<Target> metadataLogs,
        List<Target> clients,
        List<Target> killableClients) {
    /** Copies the lists. */
    public FaultTargets {
        nodes = List.copyOf(nodes);
        brokers = List.copyOf(brokers);
        leaders = List.copyOf(leaders);
        metadataLogs = List.copyOf(metadataLogs);
        clients = List.copyOf(clients);
        killableClients = List.copyOf(killableClients);
    }

    /** All nodes of a plan by their ids, all of its clients, and the leaders of the partitions that it will have. */
    public static FaultTargets of(Plan plan) {
        Topology nodes = plan.topology().nodes();
        List<String> clients = new ArrayList<>(List.of(SetupProgram.NAME));
        clients.addAll(plan.clientIds());
        return new FaultTargets(
                nodes(nodes.members()),
                nodes(nodes.brokers()),
                leaders(plan),
                nodes.members().stream()
                        .filter(member -> plan.mayCorruptMetadataOf(member.id()))
                        .<Target>map(member -> new Target.MetadataLog(member.id()))
                        .toList(),
                clients(clients),
                clients(plan.workload().killableClientIds()));
    }

    private static List<Target> nodes(List<Topology.Member> members) {
        return members.stream().<Target>map(member -> new Target.Node(member.id())).toList();
    }

    private static List<Target> clients(List<String> ids) {
        return ids.stream().<Target>map(Target.Client::new).toList();
    }

    private static List<Target> leaders(Plan plan) {
        List<Target> leaders = new ArrayList<>();
        RoleSettings roles = plan.topology().roles();
        if (roles != null && roles.replicas() > 1) {
            for (int i = 0; i < TopicUserProgram.TOPICS; i++) {
                leaders.addAll(leaders(TopicUserProgram.PREFIX + i, roles.partitions()));
            }
        }
        if (plan.topology().replicas() == 1) {
            return leaders;
        }
        WorkloadPlan workload = plan.workload();
        workload.topics().forEach(topic -> leaders.addAll(leaders(topic.name(), topic.partitions())));
        if (workload.hasGroups()) {
            int partitions = number(plan, BrokerConfigKeys.OFFSETS_TOPIC_NUM_PARTITIONS);
            leaders.addAll(leaders(InternalTopics.CONSUMER_OFFSETS, partitions));
        }
        if (workload.has(TransactionPlan.Writer.class)) {
            int partitions = number(plan, BrokerConfigKeys.TRANSACTION_STATE_LOG_NUM_PARTITIONS);
            leaders.addAll(leaders(InternalTopics.TRANSACTION_STATE, partitions));
        }
        if (workload.has(WorkerPlan.class)) {
            int partitions = number(plan, BrokerConfigKeys.SHARE_COORDINATOR_STATE_TOPIC_NUM_PARTITIONS);
            leaders.addAll(leaders(InternalTopics.SHARE_GROUP_STATE, partitions));
        }
        return leaders;
    }

    private static List<Target> leaders(String topic, int partitions) {
        return IntStream.range(0, partitions).<Target>mapToObj(partition -> new Target.Leader(topic, partition))
                .toList();
    }

    private static int number(Plan plan, ConfigKey key) {
        return Integer.parseInt(plan.settings().node().getOrDefault(key.name(), key.defaultText()));
    }

    /** Picks a random target in the scope. */
    Optional<Target> generate(FaultKind.Scope scope, RandomSource random) {
        List<Target> candidates =
                switch (scope) {
                    case NODE -> nodes;
                    case BROKER -> brokers;
                    case PARTITION_LEADER -> leaders;
                    case ACTIVE_CONTROLLER -> List.of(Target.ACTIVE_CONTROLLER);
                    case ALL_CONTROLLERS -> List.of(Target.ALL_CONTROLLERS);
                    case CLIENT -> clients;
                    case KILLABLE_CLIENT -> killableClients;
                    case MACHINE -> random.nextInt(2) == 0 ? nodes : clients;
                    case WHOLE_RUN -> List.of();
                };
        return one(candidates, random);
    }

    Optional<Target> generateMetadataLog(RandomSource random) {
        return one(metadataLogs, random);
    }

    private static Optional<Target> one(List<Target> candidates, RandomSource random) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(random.nextInt(candidates.size())));
    }
}
