package dev.seedlog.sim.sweep;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One operator error, in a cluster whose topics have already been in use. */
record OperatorErrorCase(Holder holder, Mistake mistake, Reach reach, Past past) {
    /** The things that hold state. Except for live targets, nodes are stopped to inject and revert the error. */
    enum Holder {
        LOG_DIRECTORY, METADATA, WHOLE_DISK, STORE, LIVE_STORE, STORE_URL, MANIFEST, LIVE_MANIFEST;

        boolean isLive() {
            return this == LIVE_STORE || this == LIVE_MANIFEST;
        }

        /** Its directories on a node's disk. */
        List<String> directories() {
            return switch (this) {
                case LOG_DIRECTORY -> List.of(OperatorErrorCluster.LOGS);
                case METADATA -> List.of(OperatorErrorCluster.METADATA);
                case WHOLE_DISK -> OperatorErrorCluster.DIRECTORIES;
                default -> List.of();
            };
        }
    }

    /** The state in which the nodes find the holder. */
    enum Mistake {
        ABSENT, EMPTY, EARLIER_COPY, CLONED,
        /** It is gone for good. The operator confirms a new log directory, or recovers earlier metadata. */
        LOST
    }

    /** The affected nodes. The first node holds the only replicas, and writes the object store's fencing token. */
    enum Reach {
        FIRST_NODE, SECOND_NODE, ALL_NODES;

        List<SimulatedNode> of(SimulatedCluster cluster) {
            return this == ALL_NODES ? cluster.nodes() : List.of(cluster.node(ordinal() + 1));
        }
    }

    /** The event between the earlier copy and the operator error. */
    enum Past {
        SILENCE, WRITES, RETENTION, DELETE_RECORDS, TIERING_ON, TIERING_OFF_AND_ON, REASSIGNMENT
    }

    static List<OperatorErrorCase> all() {
        List<OperatorErrorCase> all = new ArrayList<>();
        for (Holder holder : Holder.values()) {
            for (Mistake mistake : Mistake.values()) {
                for (Reach reach : Reach.values()) {
                    Stream.of(Past.values()).map(past -> new OperatorErrorCase(holder, mistake, reach, past))
                            .filter(OperatorErrorCase::isDistinct).forEach(all::add);
                }
            }
        }
        return all;
    }

    /** Whether the combination has a meaning that no other one has. */
    private boolean isDistinct() {
        if (holder == Holder.LIVE_MANIFEST && reach != Reach.ALL_NODES
                || reach == Reach.SECOND_NODE && holder != Holder.STORE && holder != Holder.STORE_URL) {
            return false;
        }
        return switch (mistake) {
            case LOST -> holder == Holder.LOG_DIRECTORY || holder == Holder.METADATA && reach == Reach.ALL_NODES;
            case CLONED -> !holder.isLive() && holder != Holder.WHOLE_DISK && holder != Holder.STORE_URL
                    && (holder != Holder.LOG_DIRECTORY || reach == Reach.FIRST_NODE);
            default -> true;
        };
    }

    /**
     * Whether the whole cluster believes in replicas that a reassignment has deleted. See
     * specs/reference/fault-model.md.
     */
    boolean revivesFormerAssignment() {
        return equals(new OperatorErrorCase(Holder.METADATA, Mistake.EARLIER_COPY, Reach.ALL_NODES, Past.REASSIGNMENT));
    }

    static String words(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    @Override
    public String toString() {
        return words(holder) + ", " + words(mistake) + ", " + words(reach) + ", after " + words(past);
    }
}
