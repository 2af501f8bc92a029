package dev.seedlog.sim.plan;

/**
 * The target of a {@link Fault}. A role, such as the leader of a partition, is resolved when the fault is injected. The
 * target therefore keeps its meaning if removing earlier faults causes a different node to hold the role.
 */
public sealed interface Target permits Target.Node, Target.Leader, Target.ActiveController, Target.AllControllers,
        Target.MetadataLog, Target.Client, Window {
    /** The leader of the metadata quorum. */
    Target ACTIVE_CONTROLLER = new ActiveController();

    /** All nodes with the controller role. */
    Target ALL_CONTROLLERS = new AllControllers();

    /** The node with this {@code node.id}. */
    record Node(int id) implements Target {
        @Override
        public String toString() {
            return "node " + id;
        }
    }

    /**
     * The leader of a partition according to the committed metadata. To target a coordinator, name a partition of an
     * internal topic.
     */
    record Leader(String topic, int partition) implements Target {
        @Override
        public String toString() {
            return "the leader of " + topic + "-" + partition;
        }
    }

    /** The type of {@link #ACTIVE_CONTROLLER}. */
    record ActiveController() implements Target {
        @Override
        public String toString() {
            return "the active controller";
        }
    }

    /** The type of {@link #ALL_CONTROLLERS}. */
    record AllControllers() implements Target {
        @Override
        public String toString() {
            return "all controllers";
        }
    }

    /** The segments and snapshots of a node's metadata log. */
    record MetadataLog(int nodeId) implements Target {
        @Override
        public String toString() {
            return "the metadata log of node " + nodeId;
        }
    }

    /** The client with this id, and its host. */
    record Client(String id) implements Target {
        @Override
        public String toString() {
            return "client " + id;
        }
    }
}
