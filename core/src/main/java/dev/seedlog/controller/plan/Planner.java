package dev.seedlog.controller.plan;

import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReassignmentReason;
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
 * Computes the reassignments that make a cluster meet its goals. The plan is a pure function of the metadata, log sizes
 * and disk sizes. A topic's partitions are assumed to have similar traffic, so no throughput metrics are needed.
 *
 * <p>The goals are ordered by priority, and no goal is pursued at the expense of an earlier goal:
 *
 * <ol>
 *   <li>operator requests, draining brokers, rack diversity and free disk space ({@link HardGoals});
 *   <li>equal counts of each topic's replicas, then of all replicas ({@link EvenCounts});
 *   <li>similar disk usage ({@link EvenBytes});
 *   <li>equal counts of preferred leaders, which requires no data copying.
 * </ol>
 *
 * <p>The planner changes a model of the cluster, one replica at a time. Each change improves one goal, so the passes
 * can repeat until none finds a change. The plan is the difference between the model and the metadata:
 *
 * <pre>
 * broker     1    2    3    4 (new)
 * before    ABCD ABCD ABCD  -          four partitions with three replicas each
 * after      BCD A CD AB D  ABC        three reassignments, the fewest that make the counts equal
 * </pre>
 *
 * <p>Invariants: a reassignment preserves the replication factor and does not reduce the number of racks, unless an
 * operator requested otherwise or the source broker is {@linkplain Availability#LOST lost}. Replicas go only to
 * available brokers with free capacity. Planning again after a plan has been executed finds nothing to do, because the
 * passes depend only on the model.
 */
public final class Planner {
    private final ClusterModel cluster;
    private final Goals goals;
    private final HardGoals hardGoals;
    private final Pass passes;
    private final List<ReassignmentPlan.Load> before = new ArrayList<>();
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
     * @param maxWork the work limit for this call, in brokers and partitions visited; checked between steps
     * @return the plan, or null if planning is not finished
     */
    public @Nullable ReassignmentPlan advance(long maxWork) {
        for (long start = cluster.work(); cluster.work() - start < maxWork; cluster.charge(1)) {
            if (!passes.step()) {
                return plan();
            }
        }
        return null;
    }

    private ReassignmentPlan plan() {
        List<ReassignmentPlan.BrokerChange> changes = new ArrayList<>();
        for (BrokerModel broker : cluster.brokers()) {
            changes.add(
                    new ReassignmentPlan.BrokerChange(broker.capacity(), before.get(changes.size()), broker.load()));
        }
        // Drain the largest replicas first, as planned, so that small replicas do not fill the only suitable disk.
        moves.sort(Comparator.comparing(Move::reason)
                .thenComparingLong(move -> move.reason() == ReassignmentReason.EVACUATION ? -move.sizeBytes() : 0));
        return new ReassignmentPlan(List.copyOf(moves), List.copyOf(hardGoals.obstacles()), changes);
    }
}
