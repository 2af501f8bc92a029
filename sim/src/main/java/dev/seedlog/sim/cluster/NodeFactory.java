package dev.seedlog.sim.cluster;

import dev.seedlog.env.NodeProgram;
import dev.seedlog.metadata.feature.ClusterFeatures;
import dev.seedlog.node.Topology;
import dev.seedlog.node.tool.FormatOptions;
import dev.seedlog.node.tool.FormatProgram;
import dev.seedlog.node.tool.InitialVoters;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.CodecInstances;
import java.util.List;
import java.util.Map;

/** Creates the programs that simulated nodes run. */
@FunctionalInterface
public interface NodeFactory {

    /** The id with which nodes are formatted. */
    String CLUSTER_ID = "the-simulated-cluster";

    /**
     * Creates a node.
     *
     * @param settings its configurations
     * @param observer observes its replica of the metadata log
     */
    NodeProgram create(Map<String, String> settings, QuorumObserver observer);

    /**
     * Creates the program that formats a node.
     *
     * @param settings its configurations
     * @param features the initial features of the cluster
     */
    default NodeProgram format(Map<String, String> settings, ClusterFeatures features) {
        return new FormatProgram(SeedlogNodes.config(settings), CodecInstances.pureJava(),
                new FormatOptions(CLUSTER_ID,
                        settings.containsKey(Topology.STATIC_VOTERS) ? InitialVoters.NONE : InitialVoters.STANDALONE,
                        false, features, List.of()));
    }
}
