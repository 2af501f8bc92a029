package dev.seedlog.controller.balance;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.controller.call.ControllerState;
import dev.seedlog.controller.call.TopicNames;
import dev.seedlog.controller.call.Voters;
import dev.seedlog.controller.partition.LeadershipChanges;
import dev.seedlog.controller.placement.NewPartitions;
import dev.seedlog.controller.plan.Obstacle;
import dev.seedlog.controller.plan.ReassignmentPlan;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.BalancerAction;
import dev.seedlog.wire.extension.BalancerRequestField;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Validates an operator's request to the partition balancer, such as decommissioning a broker, and adds or removes the
 * corresponding goal in the cluster metadata.
 */
final class GoalRequest {
    private static final int MAX_TOPIC_GOALS = 1_000;
    private static final int MAX_OBSTACLE_NOTES = 10;

    private final BalancerRequestField field;
    private final BalancerAction action;

    /** @throws RejectedException if this release does not know the action */
    GoalRequest(BalancerRequestField field) {
        this.field = field;
        this.action = Arrays.stream(BalancerAction.values()).filter(each -> each.name().equals(field.action()))
                .findAny().orElseThrow(() -> invalid(
                        "The active controller does not support this action; upgrade it."));
    }

    boolean isExecuted() {
        return field.isExecuted();
    }

    /** Whether the request can make replicas move. */
    boolean needsPlan() {
        return switch (action) {
            case BALANCE, DECOMMISSION, CHANGE_REPLICATION_FACTOR, MOVE_PARTITION -> true;
            case CANCEL, CANCEL_DECOMMISSION, BEGIN_MAINTENANCE, END_MAINTENANCE -> false;
        };
    }

    /**
     * Returns the balancer state after this request. The request is idempotent, so a client may retry it.
     *
     * @throws RejectedException if the request is invalid, with a message for the operator
     */
    BalancerImage applyTo(ControllerState controller) {
        MetadataImage image = controller.image();
        BalancerImage state = BalancerImage.of(image);
        int id = field.brokerId();
        return switch (action) {
            case BALANCE -> state.withBalanceRequested(true);
            case CANCEL -> withoutTopicGoals(state).withBalanceRequested(false);
            case DECOMMISSION -> {
                requireBroker(controller, state);
                yield withDecommission(controller, field.keepsVoter() ? state.withKeptVoter(id) : state);
            }
            case CANCEL_DECOMMISSION -> {
                requireBroker(controller, state);
                yield state.withoutDecommission(id);
            }
            case BEGIN_MAINTENANCE, END_MAINTENANCE -> {
                requireRegistered(image, id);
                yield state.withMaintenance(id, action == BalancerAction.BEGIN_MAINTENANCE);
            }
            case CHANGE_REPLICATION_FACTOR -> withinLimit(withFactor(controller, state));
            case MOVE_PARTITION -> withinLimit(withAssignment(image, state));
        };
    }

    private static BalancerImage withoutTopicGoals(BalancerImage state) {
        BalancerImage next = state;
        for (Uuid topicId : state.replicationFactors().keySet()) {
            next = next.withReplicationFactor(topicId, null);
        }
        for (TopicPartitionId id : state.assignments().keySet()) {
            next = next.withAssignment(id, null);
        }
        return next;
    }

    /** Rejects an unregistered broker, unless it still hosts replicas or is being decommissioned. */
    private void requireBroker(ControllerState controller, BalancerImage state) {
        int id = field.brokerId();
        if (controller.replicaCapacity().replicasOf(id) == 0 && !state.isDecommissioning(id)) {
            requireRegistered(controller.image(), id);
        }
    }

    private static void requireRegistered(MetadataImage image, int id) {
        if (image.cluster().broker(id) == null) {
            throw new RejectedException(ErrorCode.BROKER_ID_NOT_REGISTERED,
                    "There is no broker " + id + "; the brokers are " + list(image.cluster().brokers().keySet()) + ".");
        }
    }

    private BalancerImage withDecommission(ControllerState controller, BalancerImage state) {
        MetadataImage image = controller.image();
        int id = field.brokerId();
        BalancerImage next = state.withDecommission(id, field.isForced() || state.isForced(id));
        int staying = staying(image, next);
        Set<Integer> others = new TreeSet<>(next.decommissioning());
        others.remove(id);
        String remain = "Without broker " + id + (others.isEmpty() ? "" : " and " + list(others) + ", which is being"
                + " removed too") + ", " + staying + (staying == 1 ? " broker remains" : " brokers remain");
        if (staying == 0) {
            throw invalid(remain + ".");
        }
        // A partition with too many replicas must have one of them on a broker that does not stay.
        Map<Uuid, Integer> factors = new TreeMap<>();
        controller.replicaCapacity().holders().stream()
                .filter(broker -> next.isDecommissioning(broker) || image.cluster().broker(broker) == null)
                .flatMap(controller.partitions()::on).forEach(each -> factors.merge(each.topic().id(),
                        each.partition().assignment().target().size(), Math::max));
        factors.putAll(state.replicationFactors());
        for (Map.Entry<Uuid, Integer> entry : factors.entrySet()) {
            TopicImage topic = image.topics().topic(entry.getKey());
            int factor = entry.getValue();
            if (topic != null && factor > staying) {
                throw invalidFactor(remain + ", but topic " + topic.name() + " has " + factor
                        + " replicas; add a broker, or lower the replication factor first.");
            }
        }
        return next;
    }

    private BalancerImage withFactor(ControllerState controller, BalancerImage state) {
        MetadataImage image = controller.image();
        TopicImage topic = requireTopic(image);
        int factor = field.replicationFactor();
        int staying = staying(image, state);
        if (factor < 1 || factor > staying) {
            throw invalidFactor("The replication factor must be between 1 and " + staying + ", the number of brokers.");
        }
        int minIsr = new LeadershipChanges(controller).minIsr(topic.name()).forReplicas(factor);
        if (factor < minIsr
                && topic.partitions().values().stream().anyMatch(each -> each.assignment().target().size() > factor)) {
            throw invalidFactor("Topic " + topic.name() + " has min.insync.replicas=" + minIsr + "; lower that setting"
                    + " before you lower the replication factor.");
        }
        return state.withReplicationFactor(topic.id(), factor);
    }

    private BalancerImage withAssignment(MetadataImage image, BalancerImage state) {
        TopicImage topic = requireTopic(image);
        PartitionImage partition = topic.partition(field.partition());
        if (partition == null) {
            throw invalid("Topic " + topic.name() + " has no partition " + field.partition() + "; its last"
                    + " partition is " + (topic.partitionCount() - 1) + ".");
        }
        int factor = partition.assignment().target().size();
        if (field.replicas().size() != factor || new TreeSet<>(field.replicas()).size() != factor) {
            throw invalid("Partition " + topic.name() + "-" + field.partition() + " has " + factor
                    + (factor == 1 ? " replica, so specify one broker."
                            : " replicas, so specify that many distinct brokers."));
        }
        field.replicas().forEach(broker -> requireRegistered(image, broker));
        NewPartitions.requireStaying(image, field.replicas());
        return state.withAssignment(new TopicPartitionId(topic.id(), field.partition()), field.replicas());
    }

    private TopicImage requireTopic(MetadataImage image) {
        TopicImage topic = image.topics().topic(field.topic());
        if (topic == null) {
            throw invalid(TopicNames.problem(field.topic()) == null ? "There is no topic " + field.topic() + "."
                    : "The topic name is invalid.");
        }
        return topic;
    }

    private static BalancerImage withinLimit(BalancerImage next) {
        if (next.assignments().size() + next.replicationFactors().size() > MAX_TOPIC_GOALS) {
            throw invalid("The balancer already has " + MAX_TOPIC_GOALS + " pending topic changes; wait for some of"
                    + " them to finish.");
        }
        return next;
    }

    private static int staying(MetadataImage image, BalancerImage state) {
        return (int) image.cluster().brokers().keySet().stream().filter(id -> !state.isDecommissioning(id)).count();
    }

    /**
     * Rejects the request if the plan cannot meet its goal, unless the only obstacles are running reassignments.
     *
     * @param next the state after the request
     */
    void requireReached(ReassignmentPlan plan, BalancerImage next) {
        List<Obstacle> own = plan.obstacles().stream()
                .filter(obstacle -> obstacle.cause() != Obstacle.Cause.REASSIGNING && concerns(obstacle, next))
                .toList();
        if (own.isEmpty()) {
            return;
        }
        Obstacle first = own.get(0);
        String others = own.size() == 1 ? "" : " (" + (own.size() - 1) + " more also blocked)";
        String remedy = "";
        if (action == BalancerAction.DECOMMISSION) {
            remedy = first.cause() == Obstacle.Cause.LOSES_RACK
                    ? "; add a broker to its rack, or accept that with --force"
                    : "; use --force to reassign the other partitions in the meantime";
        }
        throw new RejectedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                "Partition " + first.subject() + " " + first.reason() + others + remedy + ".");
    }

    private boolean concerns(Obstacle obstacle, BalancerImage next) {
        TopicPartition partition = obstacle.partition();
        boolean isOfTopic = partition != null && partition.topic().equals(field.topic());
        return switch (obstacle.goal()) {
            // A second decommission can take away brokers or capacity that the first decommission needs.
            case EVACUATION -> action == BalancerAction.DECOMMISSION && !next.isForced(field.brokerId())
                    && next.isDecommissioning(obstacle.brokerId()) && !next.isForced(obstacle.brokerId());
            case REPLICATION_FACTOR -> action == BalancerAction.CHANGE_REPLICATION_FACTOR && isOfTopic;
            case REQUESTED -> action == BalancerAction.MOVE_PARTITION && isOfTopic
                    && requireNonNull(partition).partition() == field.partition();
            default -> false;
        };
    }

    /** Returns the notes that are shown to the operator with the plan. */
    List<String> notes(ClusterSurvey survey, ReassignmentPlan plan) {
        List<String> notes = new ArrayList<>();
        List<Obstacle> obstacles = Stalls.lasting(plan.obstacles(), survey);
        obstacles.stream().limit(MAX_OBSTACLE_NOTES).forEach(each -> notes.add(
                (each.partition() == null ? "Broker " + each.brokerId() : "Partition " + each.subject()) + " "
                        + each.reason() + "."));
        if (obstacles.size() > MAX_OBSTACLE_NOTES) {
            notes.add(obstacles.size() - MAX_OBSTACLE_NOTES + " more partitions cannot be reassigned now.");
        }
        if (action == BalancerAction.BALANCE) {
            survey.awaited().forEach(id -> notes.add("Broker " + id + " " + Stalls.AWAITED + "."));
        }
        Voters voters = survey.controller().voters();
        int id = field.brokerId();
        if (action == BalancerAction.DECOMMISSION && voters.ids().contains(id)) {
            String keptBecause = GoalCompletion.whyVoterStays(survey, id);
            notes.add(keptBecause == null
                    ? "Node " + id + " is also a voter. The last step removes it from the quorum, unless you add"
                            + " --keep-voter."
                    : "Node " + id + " stays a voter, because " + keptBecause
                            + ". Keep it running, with process.roles=controller.");
        }
        return notes;
    }

    /**
     * Returns a note for the operator if there is no maintenance or decommission to cancel, or if the decommission has
     * already unregistered the broker.
     */
    List<String> notesOnCancellation(MetadataImage image) {
        int id = field.brokerId();
        BalancerImage state = BalancerImage.of(image);
        if (action == BalancerAction.END_MAINTENANCE && !state.isInMaintenance(id)) {
            return List.of("Broker " + id + " was not in maintenance.");
        } else if (action == BalancerAction.CANCEL_DECOMMISSION && !state.isDecommissioning(id)) {
            return List.of("Broker " + id + " was not being decommissioned.");
        } else if (action == BalancerAction.CANCEL_DECOMMISSION && image.cluster().broker(id) == null) {
            return List.of("Broker " + id + " is already unregistered. Restart it to rejoin the cluster.");
        }
        return List.of();
    }

    /** Returns the leader elections that the request causes by starting or ending a broker's maintenance. */
    Maintenance maintenance(ControllerState controller, BalancerImage next) {
        return action == BalancerAction.BEGIN_MAINTENANCE || action == BalancerAction.END_MAINTENANCE
                ? Maintenance.of(controller, next, field.brokerId()) : Maintenance.UNCHANGED;
    }

    private static String list(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_REQUEST, message);
    }

    private static RejectedException invalidFactor(String message) {
        return new RejectedException(ErrorCode.INVALID_REPLICATION_FACTOR, message);
    }
}
