package dev.seedlog.server.group;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.Replicas;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The high watermarks of partitions with committed offsets. Those that this shard leads are known. The leaders of the
 * others are asked after each report, so the next report has them. Without reports, no requests are sent.
 */
public final class EndOffsets {

    /** The end is not known yet. */
    static final long UNKNOWN = -1;

    private static final short VERSION = 7;
    private static final long LATEST = -1;
    private static final int CONSUMER = -1;
    private static final long TIMEOUT_MS = 5_000;

    private final Replicas replicas;
    private final MetadataView metadata;
    private final BrokerRequests brokers;
    private final Timer asking;
    private final Map<TopicPartition, Long> known = new LinkedHashMap<>();
    private final Set<TopicPartition> wanted = new LinkedHashSet<>();
    private int outstanding;

    /** Knows the partitions of this shard only. */
    public EndOffsets(Replicas replicas, MetadataView metadata, BrokerRequests brokers, Timers timers) {
        this.replicas = replicas;
        this.metadata = metadata;
        this.brokers = brokers;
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

    /** Asks for the ends that the report lacked, or that are as old as the last one. */
    void refresh() {
        known.keySet().retainAll(wanted);
        if (outstanding == 0 && !wanted.isEmpty()) {
            asking.startIn(0);
        }
    }

    private void ask() {
        Map<Integer, Map<String, List<ListOffsetsRequest.ListOffsetsPartition>>> byLeader = new TreeMap<>();
        for (TopicPartition partition : wanted) {
            TopicImage topic = metadata.image().topics().topic(partition.topic());
            PartitionImage image = topic == null ? null : topic.partition(partition.partition());
            if (image != null && image.hasLeader()) {
                byLeader.computeIfAbsent(image.leader(), unseen -> new TreeMap<>())
                        .computeIfAbsent(partition.topic(), unseen -> new ArrayList<>())
                        .add(ListOffsetsRequest.ListOffsetsPartition.builder().partitionIndex(partition.partition())
                                .currentLeaderEpoch(-1).timestamp(LATEST).build());
            }
        }
        wanted.clear();
        outstanding = byLeader.size();
        byLeader.forEach((leader, topics) -> {
            List<ListOffsetsRequest.ListOffsetsTopic> asked = new ArrayList<>();
            topics.forEach((name, partitions) -> asked.add(
                    ListOffsetsRequest.ListOffsetsTopic.builder().name(name).partitions(partitions).build()));
            brokers.send(leader, Api.LIST_OFFSETS, VERSION,
                    ListOffsetsRequest.builder().replicaId(CONSUMER).topics(asked).build(), ListOffsetsResponse::read,
                    TIMEOUT_MS, new Receiver());
        });
    }

    /** Takes the ends that one broker knows. */
    private final class Receiver implements Reply<ListOffsetsResponse> {
        @Override
        public void respond(ListOffsetsResponse response) {
            outstanding--;
            for (ListOffsetsResponse.ListOffsetsTopicResponse topic : response.topics()) {
                for (ListOffsetsResponse.ListOffsetsPartitionResponse partition : topic.partitions()) {
                    if (partition.errorCode() == 0) {
                        known.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
                    }
                }
            }
        }

        @Override
        public void reject(Rejection rejection) {
            // The next report asks again.
            outstanding--;
        }
    }
}
