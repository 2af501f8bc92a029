package dev.seedlog.sim.fault;

import dev.seedlog.base.Nanos;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.wire.frame.Dialect;
import java.util.List;
import java.util.function.Consumer;

/**
 * The operator of a mixed cluster, after the faults. A comparison of logs needs a Seedlog controller and a Seedlog
 * broker. If a partition waits for one without them, the operator restarts Kafka's nodes as Seedlog.
 */
record MoveCompletion(SimWorld world, ServerCluster cluster, Consumer<SimNode> restart) {
    private static final long LOOK_NANOS = Nanos.ofSeconds(10);

    /** Looks at the cluster regularly, as long as it is mixed. */
    void watch() {
        if (cluster.nodes().stream().anyMatch(ServerNode::imitatesKafka)) {
            world.in(LOOK_NANOS, this::look);
        }
    }

    private void look() {
        if (!needsComparison() || canCompare()) {
            watch();
            return;
        }
        for (ServerNode node : cluster.nodes()) {
            node.speak(Dialect.SEEDLOG);
            if (node.imitatesKafka()) {
                restart.accept(node.node());
            }
        }
    }

    private boolean needsComparison() {
        return cluster.metadata().newest().topics().byId().values().stream()
                .flatMap(topic -> topic.partitions().values().stream()).anyMatch(PartitionImage::needsUncleanRecovery);
    }

    private boolean canCompare() {
        List<ServerNode> ours = cluster.nodes().stream().filter(node -> !node.imitatesKafka()).toList();
        return ours.stream().anyMatch(ServerNode::isActiveController) && ours.stream().anyMatch(ServerNode::isBroker);
    }
}
