package dev.seedlog.sim.oracle.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.IoObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a power failure takes fewer than {@code flush.messages} committed records from an in-sync replica. The
 * other checks would not notice such a loss, because the fault budget leaves the records on another replica.
 */
public final class FlushWatch implements IoObserver {

    private static final String FLUSH_MESSAGES = "flush.messages";

    private final ServerCluster cluster;
    private final Recorder recorder;
    /** The high watermarks of each broker's current process. */
    private final Map<ServerNode, Map<TopicPartition, Long>> highWatermarks = new HashMap<>();
    /** The replicas to check as soon as the power failure has been applied to their disk. */
    private final List<Guarantee> due = new ArrayList<>();

    private record Guarantee(ServerNode server, TopicPartition partition, long committedEnd, long flushMessages) {
    }

    public FlushWatch(SimWorld world, ServerCluster cluster, Recorder recorder) {
        this.cluster = cluster;
        this.recorder = recorder;
        world.observeIo(this);
    }

    public void onHighWatermark(ServerNode server, TopicPartition partition, long offset) {
        highWatermarks.computeIfAbsent(server, unseen -> new LinkedHashMap<>()).put(partition, offset);
    }

    /** A power failure is reported before it changes the disk. */
    public void onEvent(ServerNode server, Event event) {
        if (event instanceof HostEvent.End) {
            Map<TopicPartition, Long> last = highWatermarks.remove(server);
            // Beyond the fault budget, an unclean election can put a replica that was catching up into the ISR.
            if (event instanceof HostEvent.LostPower && last != null && !recorder.isBeyondBudget()) {
                last.forEach((partition, offset) -> noteGuarantee(server, partition, offset));
            }
        } else if (event instanceof HostEvent.FileChanged) {
            due.removeIf(guarantee -> guarantee.server == server);
        }
    }

    private void noteGuarantee(ServerNode server, TopicPartition partition, long highWatermark) {
        MetadataImage image = cluster.metadata().newest();
        String flushMessages = image.configs().value(ConfigResource.topic(partition.topic()), FLUSH_MESSAGES);
        TopicImage topic = image.topics().topic(partition.topic());
        PartitionImage state = topic == null ? null : topic.partition(partition.partition());
        if (flushMessages == null || state == null || !state.isr().containsInt(server.id())) {
            return;
        }
        ReplicaLog log = server.log(partition);
        if (log != null) {
            // An earlier fault may have removed the end of the log.
            long committedEnd = Math.min(highWatermark, log.endOffset());
            due.add(new Guarantee(server, partition, committedEnd, Long.parseLong(flushMessages)));
        }
    }

    @Override
    public void afterEvent() {
        while (!due.isEmpty()) {
            check(due.remove(0));
        }
    }

    private void check(Guarantee guarantee) {
        ReplicaLog log = guarantee.server.log(guarantee.partition);
        if (log == null) {
            // The power failure has interrupted a log directory move. Recovery completes the move.
            return;
        }
        recorder.reachedIf(RunSituation.FLUSHED_REPLICA_LOST_POWER, guarantee.committedEnd >= guarantee.flushMessages);
        if (guarantee.committedEnd - log.endOffset() >= guarantee.flushMessages) {
            recorder.broken("acknowledged-before-flush", Scope.of(guarantee.partition).at(log.endOffset()),
                    guarantee.server.node() + " had committed " + guarantee.partition + " up to offset "
                            + guarantee.committedEnd + " with flush.messages=" + guarantee.flushMessages
                            + ", but its log ends at " + log.endOffset() + " after a power failure");
        }
    }
}
