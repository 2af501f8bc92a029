package dev.seedlog.sim.oracle;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.workload.client.ClusterWork;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Checks that no reassignment is in progress and all replicas are in sync. */
record Placement(CommittedMetadata metadata, ClusterWork work) {

    /** Describes the partitions for which this is not the case. */
    List<String> unsettled() {
        List<String> unsettled = new ArrayList<>();
        metadata.newest().topics().byId().forEach((id, topic) -> topic.partitions().forEach((number, image) -> {
            TopicPartition partition = new TopicPartition(topic.name(), number);
            ClusterWork.ExpectedReplicas expected = work.expectedReplicas().get(partition);
            if (image.assignment().isChanging()) {
                unsettled.add(partition + " is being reassigned: " + image);
            } else if (!new TreeSet<>(image.isr()).equals(new TreeSet<>(image.replicas()))) {
                unsettled.add("not all replicas of " + partition + " are in sync: " + image);
            } else if (expected != null && expected.topicId().equals(id)
                    && !expected.replicas().equals(image.replicas())) {
                unsettled.add(partition + " should be on " + expected.replicas() + " but is on " + image.replicas());
            }
        }));
        return unsettled;
    }
}
