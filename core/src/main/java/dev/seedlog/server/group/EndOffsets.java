package dev.seedlog.server.group;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.ReplicaManager;
import dev.seedlog.server.service.LeaderOffsets;
import dev.seedlog.wire.ErrorCode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Provides the partition high watermarks needed for consumer lag metrics. Values for partitions that this shard leads
 * are read directly. Other values are fetched from the partition leaders after each metrics report, for use in the next
 * report. No requests are sent unless metrics are being collected.
 */
public final class EndOffsets {

    /** The end is not known yet. */
    static final long UNKNOWN = -1;

    private final ReplicaManager replicas;
    private final LeaderOffsets leaders;
    private final Timer asking;
    private final Map<TopicPartition, Long> known = new LinkedHashMap<>();
    private final Set<TopicPartition> wanted = new LinkedHashSet<>();
    private boolean isAsking;

    /** Knows the partitions of this shard only. */
    public EndOffsets(ReplicaManager replicas, MetadataView metadata, BrokerRequests brokers, Timers timers) {
        this.replicas = replicas;
        this.leaders = new LeaderOffsets(metadata, brokers);
        this.asking = timers.create("end offsets for lag", this::ask);
    }

    /** The high watermark of a partition, or {@link #UNKNOWN}. */
    long of(String topic, int partition) {
        Replica replica = replicas.find(topic, partition);
        if (replica != null && replica.leader() != null) {
            return replica.requireLog().highWatermark();
        }
        TopicPartition elsewhere = new TopicPartition(topic, partition);
        wanted.add(elsewhere);
        return known.getOrDefault(elsewhere, UNKNOWN);
    }

    /** Fetches the high watermarks that the latest metrics report needed from other leaders. */
    void refresh() {
        known.keySet().retainAll(wanted);
        if (!isAsking && !wanted.isEmpty()) {
            asking.startIn(0);
        }
    }

    private void ask() {
        List<TopicPartition> asked = List.copyOf(wanted);
        wanted.clear();
        isAsking = true;
        leaders.ask(asked, LeaderOffsets.LATEST, ends -> {
            isAsking = false;
            ends.forEach((partition, end) -> {
                if (end.error() == ErrorCode.NONE) {
                    known.put(partition, end.offset());
                }
            });
        });
    }
}
