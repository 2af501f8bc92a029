package dev.seedlog.server.service;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Fetches offsets from partition leaders, sending one ListOffsets request per broker. */
public final class LeaderOffsets {

    /** The timestamp that stands for the high watermark. */
    public static final long LATEST = -1;
    /** The timestamp that stands for the start of the log. */
    public static final long EARLIEST = -2;

    private static final short VERSION = 7;
    private static final int CONSUMER = -1;
    private static final long TIMEOUT_MS = 5_000;

    private final MetadataView metadata;
    private final BrokerRequests brokers;

    /** The result for a partition. The offset is -1 if the lookup failed or no record matches the timestamp. */
    public record Found(long offset, ErrorCode error) {
    }

    public LeaderOffsets(MetadataView metadata, BrokerRequests brokers) {
        this.metadata = metadata;
        this.brokers = brokers;
    }

    /**
     * Asks once.
     *
     * @param then receives a result for each partition, perhaps before this method returns
     */
    public void ask(Collection<TopicPartition> partitions, long timestampMs,
            Consumer<Map<TopicPartition, Found>> then) {
        Lookup lookup = new Lookup(then);
        Map<Integer, Map<String, List<ListOffsetsRequest.ListOffsetsPartition>>> byLeader = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            TopicImage topic = metadata.image().topics().topic(partition.topic());
            PartitionImage image = topic == null ? null : topic.partition(partition.partition());
            lookup.found.put(partition, new Found(-1, ErrorCode.LEADER_NOT_AVAILABLE));
            if (image != null && image.hasLeader()) {
                byLeader.computeIfAbsent(image.leader(), unseen -> new TreeMap<>())
                        .computeIfAbsent(partition.topic(), unseen -> new ArrayList<>())
                        .add(ListOffsetsRequest.ListOffsetsPartition.builder().partitionIndex(partition.partition())
                                .currentLeaderEpoch(-1).timestamp(timestampMs).build());
            }
        }
        lookup.missing += byLeader.size();
        byLeader.forEach((leader, topics) -> {
            List<ListOffsetsRequest.ListOffsetsTopic> asked = new ArrayList<>();
            topics.forEach((name, ofTopic) -> asked.add(
                    ListOffsetsRequest.ListOffsetsTopic.builder().name(name).partitions(ofTopic).build()));
            brokers.send(leader, Api.LIST_OFFSETS, VERSION,
                    ListOffsetsRequest.builder().replicaId(CONSUMER).topics(asked).build(), ListOffsetsResponse::read,
                    TIMEOUT_MS, lookup);
        });
        lookup.arrived();
    }

    /** Collects the responses of the brokers. */
    private static final class Lookup implements Reply<ListOffsetsResponse> {
        private final Map<TopicPartition, Found> found = new LinkedHashMap<>();
        private final Consumer<Map<TopicPartition, Found>> then;
        private int missing = 1;

        private Lookup(Consumer<Map<TopicPartition, Found>> then) {
            this.then = then;
        }

        @Override
        public void respond(ListOffsetsResponse response) {
            for (ListOffsetsResponse.ListOffsetsTopicResponse topic : response.topics()) {
                topic.partitions()
                        .forEach(each -> found.replace(new TopicPartition(topic.name(), each.partitionIndex()),
                                new Found(each.offset(), ErrorCode.forCode(each.errorCode()))));
            }
            arrived();
        }

        @Override
        public void reject(Rejection rejection) {
            arrived();
        }

        private void arrived() {
            if (--missing == 0) {
                then.accept(found);
            }
        }
    }
}
