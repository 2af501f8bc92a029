package dev.seedlog.sim.scenario;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.SimulatedNode;
import org.jspecify.annotations.Nullable;

/** Scenario assertions about a node and its logs. Each assertion runs the simulation until its condition holds. */
public final class NodeExpectations {

    private final ScenarioContext context;
    private final SimulatedNode node;

    NodeExpectations(ScenarioContext context, SimulatedNode node) {
        this.context = context;
        this.node = node;
    }

    /** Expects that the node truncates its present log of the scenario's first partition to exactly this offset. */
    public NodeExpectations truncatedTo(long offset) {
        TopicPartition partition = context.firstPartition();
        ReplicaLog had = log(partition);
        if (had == null || had.endOffset() <= offset) {
            throw context.cluster().failure(node + " has more than " + offset + " records of " + partition,
                    had == null ? "it has none" : "it has " + had.endOffset());
        }
        context.cluster().awaitUntil(node + " truncates " + partition + " to " + offset,
                () -> kept(had, partition) == offset,
                () -> "it has kept " + kept(had, partition) + " of " + had.endOffset());
        return this;
    }

    private @Nullable ReplicaLog log(TopicPartition partition) {
        return node.server().log(partition);
    }

    private long kept(ReplicaLog had, TopicPartition partition) {
        ReplicaLog has = log(partition);
        if (has == null) {
            return 0;
        }
        // Records that only one of the logs has deleted or compacted count as equal.
        long end = Math.min(had.endOffset(), has.endOffset());
        return had.records().headMap(end).keySet().stream().filter(offset -> has.records().containsKey(offset)
                && !has.records().get(offset).equals(had.records().get(offset))).findFirst().orElse(end);
    }

    /**
     * Expects that the node joins the ISR of a partition such as {@code orders-0}, with all records that clients know
     * to be written.
     */
    public NodeExpectations inSync(String name) {
        TopicPartition partition = ScenarioContext.partition(name);
        context.cluster().awaitUntil(node + " is in the ISR of " + partition,
                () -> context.requireImage(partition).isr().containsInt(node.id()), () -> context.text(partition));
        long known = context.recorder().counts()
                .knownEnd(requireNonNull(context.recorder().presentKey(partition)));
        int leader = context.requireImage(partition).leader();
        long shared = kept(requireNonNull(context.cluster().node(leader).server().log(partition)), partition);
        if (shared < known) {
            throw context.cluster().failure(node + " has the log of " + partition + ", up to " + known,
                    "it matches the leader, node " + leader + ", only up to " + shared);
        }
        return this;
    }

    /** Expects that the node is in the ISR of all its partitions, with exactly the records of the leader. */
    public NodeExpectations caughtUp() {
        context.cluster().awaitUntil(node + " has caught up", () -> behind().isEmpty(), this::behind);
        return this;
    }

    /** Describes the partitions where the node differs from the leader; empty if there are none. */
    private String behind() {
        StringBuilder behind = new StringBuilder();
        for (TopicPartition partition : context.recorder().partitions()) {
            PartitionImage image = context.image(partition);
            if (image == null || !image.replicas().containsInt(node.id())) {
                continue;
            }
            if (!image.hasLeader() || !image.isr().containsInt(node.id())) {
                behind.append(context.text(partition)).append("; ");
                continue;
            }
            ReplicaLog mine = log(partition);
            ReplicaLog leaders = context.cluster().node(image.leader()).server().log(partition);
            if (mine == null || leaders == null || mine.endOffset() != leaders.endOffset()
                    || !mine.records().equals(leaders.records())) {
                behind.append(partition).append(": it ends at ").append(mine == null ? 0 : mine.endOffset())
                        .append(", its leader's at ").append(leaders == null ? 0 : leaders.endOffset()).append("; ");
            }
        }
        return behind.toString();
    }

    /** Expects that the controller fences the broker. */
    public NodeExpectations fenced() {
        context.cluster().awaitUntil(node + " is fenced", () -> broker() != null && broker().fenced(),
                node.server()::describe);
        return this;
    }

    /** Expects that the metadata has the log directories of this broker (KIP-858). */
    public NodeExpectations namedItsDirectories() {
        context.cluster().awaitUntil(node + " has named its log directories",
                () -> broker() != null && !broker().logDirs().isEmpty(), node.server()::describe);
        return this;
    }

    /** Expects that the process ends by itself, with an error that contains this text. */
    public NodeExpectations failed(String text) {
        String reason = String.valueOf(node.awaitExit().exitReason());
        if (!reason.contains(text)) {
            throw context.cluster().failure(node + " fails with: " + text, reason);
        }
        return this;
    }

    /** Expects that the process ends. */
    public NodeExpectations down() {
        context.cluster().awaitUntil(node + " is down", () -> !node.isRunning(), () -> "it is running");
        return this;
    }

    private @Nullable BrokerImage broker() {
        return context.image().cluster().broker(node.id());
    }
}
