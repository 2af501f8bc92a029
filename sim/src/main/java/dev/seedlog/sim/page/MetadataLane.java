package dev.seedlog.sim.page;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;

/** Adds the changes of the committed metadata to a page, with the leader and the ISR of each partition. */
final class MetadataLane {

    private static final String LANE = "metadata";

    private final Page page;
    private final Map<String, Mark> states = new HashMap<>();

    MetadataLane(Page page) {
        this.page = page;
    }

    void add(long nanos, MetadataImage before, MetadataImage after) {
        ClusterChanges.forEachChange(before, after, new ClusterChanges.Listener() {
            @Override
            public void onBroker(int brokerId, String what) {
                page.add(new Mark(Mark.Kind.LOG, LANE, nanos, "Broker " + brokerId + ": " + what));
            }

            @Override
            public void onPartition(TopicImage topic, int partition, String what) {
                addPartition(nanos, topic.name() + "-" + partition, requireNonNull(topic.partition(partition)), what);
            }
        });
    }

    private void addPartition(long nanos, String name, PartitionImage state, String what) {
        page.add(new Mark(Mark.Kind.LOG, LANE, nanos, "Partition " + name + ": " + what).about(Mark.partition(name)));
        String label = (state.hasLeader() ? "leader " + state.leader() : "no leader") + ", epoch " + state.leaderEpoch()
                + ", ISR " + state.isr() + (state.elr().isEmpty() ? "" : ", ELR " + state.elr());
        boolean isInSync = state.isr().size() == state.replicas().size();
        Mark former = states.put(name, page.add(new Mark(Mark.Kind.ROLE, LANE, nanos, label).until(Mark.OPEN)
                .status(!state.hasLeader() ? "offline" : isInSync ? "in-sync" : "under-replicated")
                .addDetail("replicas " + state.replicas() + ", partition epoch " + state.partitionEpoch())
                .about(Mark.partition(name))));
        if (former != null) {
            former.until(nanos);
        }
    }
}
