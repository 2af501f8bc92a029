package dev.seedlog.testkit;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Uses the simulator's oracle to check that the brokers themselves behaved correctly during a run. An application
 * test's result is meaningless if the cluster violated one of its own guarantees.
 */
final class ClusterGuarantees {

    private final SimulatedCluster cluster;

    /** Starts observing a cluster, which must not have been started yet. */
    ClusterGuarantees(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.servers().metadata().whenNewer((before, after) -> allowChoicesOfApplication(after));
    }

    private void allowChoicesOfApplication(MetadataImage metadata) {
        for (TopicImage topic : metadata.topics().byId().values()) {
            // Applications delete records, as Kafka Streams does in its repartition topics.
            cluster.allowDeleteRecords(topic.name());
            if (Boolean.parseBoolean(metadata.configs().value(new ConfigResource(ConfigResource.TOPIC, topic.name()),
                    "unclean.leader.election.enable"))) {
                cluster.allowDataLoss();
            }
        }
    }

    /** Returns a finished run's failure: the oracle's first violation if there is one, otherwise the test's failure. */
    Outcome.@Nullable Failure evaluate(Outcome.@Nullable Failure ofTest) {
        List<Violation> violations = cluster.oracle().violations();
        if (violations.isEmpty()) {
            return ofTest;
        }
        Violation first = violations.get(0);
        return new Outcome.Failure("This is a bug in Seedlog, not in your application; please report it.\n  The"
                + " cluster broke a guarantee at " + Report.seconds(first.nanos()) + " (" + first.kind() + "): "
                + first.what() + (ofTest == null ? "" : "\n  The test failed, too: " + ofTest.text()),
                null, ofTest == null || ofTest.isShrinkable());
    }
}
