package dev.seedlog.sim.scenario;

import dev.seedlog.metadata.ClusterChanges;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.quorum.QuorumObserver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Collects the latest events of a scenario for its failure message. */
final class ScenarioTimeline implements QuorumObserver, ClusterChanges.Listener {

    private static final int MAX_LINES = 60;
    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nowNanos;
    private final Deque<String> lines = new ArrayDeque<>();
    private MetadataImage newest = MetadataImage.EMPTY;
    private long newestOffset = -1;
    private int leader = -1;
    private int epoch = -1;

    ScenarioTimeline(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    /** The last elected controller, or -1. */
    int controller() {
        return leader;
    }

    /** Its epoch, or -1. */
    int controllerEpoch() {
        return epoch;
    }

    /** Adds an event. */
    void note(String what) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.add(time() + "  " + what);
    }

    /** The formatted time. */
    String time() {
        return String.format(Locale.ROOT, "%9.3f s", nowNanos.getAsLong() / NANOS_PER_SECOND);
    }

    /** The latest events, one per line. */
    String text() {
        return String.join("\n", lines);
    }

    @Override
    public void leads(int nodeId, int newEpoch) {
        if (newEpoch > epoch) {
            leader = nodeId;
            epoch = newEpoch;
        }
        note("node " + nodeId + " is elected controller, in epoch " + newEpoch);
    }

    @Override
    public void follows(int nodeId, long appliedOffset, MetadataImage image) {
        if (appliedOffset > newestOffset) {
            newestOffset = appliedOffset;
            ClusterChanges.forEachChange(newest, image, this);
            newest = image;
        }
    }

    @Override
    public void onBroker(int brokerId, String what) {
        note("broker " + brokerId + ": " + what);
    }

    @Override
    public void onPartition(TopicImage topic, int partition, String what) {
        note("partition " + topic.name() + "-" + partition + ": " + what);
    }

    /** The state of a partition. */
    static String text(PartitionImage partition) {
        return (partition.hasLeader() ? "leader " + partition.leader() : "no leader") + " in epoch "
                + partition.leaderEpoch() + ", ISR " + partition.isr()
                + (partition.elr().isEmpty() ? "" : ", ELR " + partition.elr());
    }
}
