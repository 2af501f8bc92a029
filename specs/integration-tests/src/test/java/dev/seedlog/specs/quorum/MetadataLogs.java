package dev.seedlog.specs.quorum;

import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.driver.SimulatedNode;

/** Reads the state of a node's replica of the metadata log from its metrics and its disk. */
final class MetadataLogs {

    /** The directory of the log. */
    static final String DIRECTORY = "/data/__cluster_metadata-0";

    private static final String RAFT_METRICS = "kafka.server:type=raft-metrics.";

    private MetadataLogs() {
    }

    /** An attribute of {@code kafka.server:type=raft-metrics}, such as {@code current-epoch}. */
    static long raftMetric(SimulatedNode node, String name) {
        return (long) node.metric(RAFT_METRICS + name);
    }

    /** Whether the replica exists, and does not take part in the quorum yet. */
    static boolean isOpening(SimulatedNode node) {
        return node.metrics().containsKey(RAFT_METRICS + "current-epoch") && !isOpen(node);
    }

    /** Whether the replica takes part in the quorum. Only then does it report the end of its log. */
    static boolean isOpen(SimulatedNode node) {
        return node.metrics().containsKey(RAFT_METRICS + "log-end-offset");
    }

    /** The base offset of the first segment. */
    static long startOffset(SimulatedNode node) {
        return ReplicaLog.firstOffset(node.disk(), DIRECTORY);
    }
}
