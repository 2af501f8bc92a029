package dev.seedlog.sim.draw;

import dev.seedlog.coordinator.InternalTopics;
import dev.seedlog.node.Topology;
import dev.seedlog.sim.workload.admin.TopicUserProgram;
import dev.seedlog.sim.workload.plan.TopicPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the parts of a {@link Plan} that do not fit together, as after an edit of its file. */
public final class PlanCheck {

    private final Plan plan;
    private final FaultTargets targets;
    private final List<String> rarePaths = RarePaths.ofThisBuild().forcible();

    /** Checks this plan. */
    public PlanCheck(Plan plan) {
        this.plan = plan;
        this.targets = FaultTargets.of(plan);
    }

    /** The first problem, as a sentence; empty if the plan can run. */
    public Optional<String> problem() {
        Topology nodes = plan.topology().nodes();
        if (nodes.controllers().isEmpty()) {
            return Optional.of("no node is a controller");
        }
        if (plan.topology().replicas() < 1 || plan.topology().replicas() > nodes.brokers().size()) {
            return Optional.of(nodes.brokers().size() + " brokers cannot have " + plan.topology().replicas()
                    + " replicas of a partition");
        }
        List<String> clients = plan.workload().clientIds();
        return Stream.of(
                clients.stream().filter(id -> clients.indexOf(id) != clients.lastIndexOf(id))
                        .map(id -> "two clients have the id '" + id + "'"),
                plan.workload().namedTopics().stream().filter(name -> topic(name).isEmpty())
                        .map(name -> "a client uses the topic '" + name + "', which the plan lacks"),
                plan.faults().stream().filter(fault -> !hasTargetOf(fault))
                        .map(fault -> "the plan lacks the target of the fault '" + fault + "'"))
                .flatMap(problems -> problems).findFirst();
    }

    /** Whether the plan has the node, the client, the topic or the rare path that a fault names. */
    boolean hasTargetOf(Fault fault) {
        if (fault instanceof Fault.RarePath path) {
            return rarePaths.contains(path.id());
        }
        return !(fault instanceof Fault.Scheduled scheduled) || has(scheduled.target(), scheduled.kind().scope());
    }

    private boolean has(Target target, FaultKind.Scope scope) {
        if (target instanceof Target.Node) {
            return (scope == FaultKind.Scope.BROKER ? targets.brokers() : targets.nodes()).contains(target);
        }
        if (target instanceof Target.Client) {
            return (scope == FaultKind.Scope.KILLABLE_CLIENT ? targets.killableClients() : targets.clients())
                    .contains(target);
        }
        if (target instanceof Target.MetadataLog log) {
            return targets.nodes().contains(new Target.Node(log.nodeId()));
        }
        // Partitions are not checked, because administrators add some during the run.
        return !(target instanceof Target.Leader leader) || topic(leader.topic()).isPresent()
                || InternalTopics.contains(leader.topic())
                || plan.topology().roles() != null && leader.topic().startsWith(TopicUserProgram.PREFIX);
    }

    private Optional<TopicPlan> topic(String name) {
        return plan.workload().topics().stream().filter(topic -> topic.name().equals(name)).findFirst();
    }
}
