package dev.seedlog.testkit;

import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets Seedlog's own oracle judge a run. A test's verdict means nothing on a cluster that has broken a guarantee. */
final class ClusterGuarantees {

    private final SimulatedCluster cluster;

    /** Follows a cluster that has not started yet. */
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

    /** The failure of a run that has ended: the oracle's first violation, or else that of the test. */
    Outcome.@Nullable Failure judge(Outcome.@Nullable Failure ofTest) {
        List<Violation> violations = cluster.oracle().violations();
        if (violations.isEmpty()) {
            return ofTest;
        }
        Violation first = violations.get(0);
        return new Outcome.Failure("The fault is Seedlog's, not your application's; please report it."
                + "\n  The cluster broke a guarantee at " + Report.seconds(first.nanos()) + " (" + first.kind() + "): "
                + first.what() + (ofTest == null ? "" : "\n  The test failed, too: " + ofTest.text()),
                null, ofTest == null || ofTest.isShrinkable());
    }
}
