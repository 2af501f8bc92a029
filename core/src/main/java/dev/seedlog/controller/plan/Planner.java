package dev.seedlog.controller.plan;

import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.TopicsImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the moves that take a cluster to its goals. The plan is a pure function of the metadata and of the sizes of
 * logs and disks. The partitions of a topic are assumed to have a similar load, so no rates are needed.
 *
 * <p>The goals have an order, and none is served at the cost of an earlier one:
 *
 * <ol>
 *   <li>the operator's requests, brokers that leave, racks, and room on disks ({@link HardGoals});
 *   <li>equal counts of each topic's replicas, then of all replicas ({@link EvenCounts});
 *   <li>similar bytes ({@link EvenBytes});
 *   <li>equal counts of preferred leaders, which costs no copy.
 * </ol>
 *
 * <p>The planner changes a model of the cluster, one replica at a time. Each change improves one goal, so the passes
 * can repeat until none finds a change. The plan is the difference between the model and the metadata:
 *
 * <pre>
 * broker     1    2    3    4 (new)
 * before    ABCD ABCD ABCD  -          four partitions with three replicas each
 * after      BCD A CD AB D  ABC        three moves, the fewest that make the counts equal
 * </pre>
 *
 * <p>Invariants: a move keeps the number of a partition's replicas and racks, unless an operator has asked otherwise or
 * its broker is {@linkplain Availability#LOST lost}. Replicas go only to open brokers with room. A finished plan leaves
 * nothing to plan, because the passes depend on nothing but the model.
 */
public final class Planner {
    private final ClusterModel cluster;
    private final Goals goals;
    private final HardGoals hardGoals;
    private final Pass passes;
    private final List<MovePlan.Load> before = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();

    /**
     * Prepares a plan without computing it.
     *
     * @param brokers all brokers that are registered or have a replica
     * @param ownMoves the reassignments in progress whose target the plan may change
     */
    public Planner(TopicsImage topics, List<BrokerCapacity> brokers, LogSizes sizes, Goals goals,
            Set<TopicPartitionId> ownMoves) {
        this.cluster = new ClusterModel(brokers, sizes);
        this.goals = goals;
        this.hardGoals = new HardGoals(cluster, goals, ownMoves);
        this.passes = Pass.sequence(List.of(
                () -> Pass.nested(topics.byId().values(), cluster::load),
                () -> Pass.forEach(cluster.brokers(), broker -> before.add(broker.load())),
                () -> cluster.untilStable(List.of(hardGoals::pass, forEvenness(EvenCounts::ofReplicas),
                        forEvenness(EvenBytes::of))),
                () -> cluster.untilStable(List.of(forEvenness(EvenCounts::ofLeaders))),
                () -> Pass.forEach(cluster.partitions(), this::collect)));
    }

    private Supplier<Pass> forEvenness(Function<ClusterModel, Pass> pass) {
        return () -> goals.scope() == Goals.Scope.EVERYTHING ? pass.apply(cluster) : Pass.NONE;
    }

    private void collect(PartitionModel partition) {
        PartitionImage image = partition.image();
        if (goals.scope() == Goals.Scope.EVERYTHING && partition.isMovable() && partition.leader().isOpen()
                && image.leader() != partition.leader().id() && image.isr().containsInt(partition.leader().id())) {
            partition.prefer(partition.leader());
        }
        Move move = partition.toMove();
        if (move != null) {
            moves.add(move);
        }
    }

    /**
     * Continues the planning.
     *
     * @param maxWork the visits of brokers and partitions after which no further step begins
     * @return null if the plan needs more work
     */
    public @Nullable MovePlan advance(long maxWork) {
        for (long start = cluster.work(); cluster.work() - start < maxWork; cluster.charge(1)) {
            if (!passes.step()) {
                return plan();
            }
        }
        return null;
    }

    private MovePlan plan() {
        List<MovePlan.BrokerChange> changes = new ArrayList<>();
        for (BrokerModel broker : cluster.brokers()) {
            changes.add(new MovePlan.BrokerChange(broker.capacity(), before.get(changes.size()), broker.load()));
        }
        moves.sort(Comparator.comparing(Move::reason));
        return new MovePlan(List.copyOf(moves), List.copyOf(hardGoals.obstacles()), changes);
    }
}
