package dev.seedlog.server.txn;

import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.server.txn.WriteTxnMarkersSplitter.MarkedTopic;
import dev.seedlog.server.txn.WriteTxnMarkersSplitter.MarkedTopicResult;
import dev.seedlog.wire.RequestTopics;
import dev.seedlog.wire.ResponseTopics;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import dev.seedlog.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import dev.seedlog.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import dev.seedlog.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import dev.seedlog.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Splits a WriteTxnMarkers request across the shards (event loop threads) that own the partitions. The merged response
 * has one entry for each producer.
 */
final class WriteTxnMarkersSplitter
        extends TopicSplitter<WriteTxnMarkersRequest, MarkedTopic, Integer,
                WriteTxnMarkersResponse, MarkedTopicResult, WritableTxnMarkerPartitionResult> {

    /** A topic in the request, paired with the marker to write to it. */
    record MarkedTopic(WritableTxnMarker marker, WritableTxnMarkerTopic topic) {
    }

    /** One topic's results for one producer. */
    record MarkedTopicResult(long producerId, WritableTxnMarkerTopicResult topic) {
    }

    WriteTxnMarkersSplitter() {
        super(new InRequest(), new InResponse());
    }

    /** Presents the topics of all markers in a request as one flat list. */
    private static final class InRequest implements RequestTopics<WriteTxnMarkersRequest, MarkedTopic, Integer> {

        @Override
        public List<MarkedTopic> topics(WriteTxnMarkersRequest request) {
            List<MarkedTopic> topics = new ArrayList<>();
            for (WritableTxnMarker marker : request.markers()) {
                marker.topics().forEach(topic -> topics.add(new MarkedTopic(marker, topic)));
            }
            return topics;
        }

        @Override
        public String name(MarkedTopic topic) {
            return topic.topic.name();
        }

        @Override
        public List<Integer> partitions(MarkedTopic topic) {
            return topic.topic.partitionIndexes();
        }

        @Override
        public int index(Integer partition) {
            return partition;
        }

        @Override
        public MarkedTopic withPartitions(MarkedTopic topic, List<Integer> partitions) {
            return new MarkedTopic(topic.marker, topic.topic.toBuilder().partitionIndexes(partitions).build());
        }

        @Override
        public WriteTxnMarkersRequest withTopics(WriteTxnMarkersRequest request, List<MarkedTopic> topics) {
            List<WritableTxnMarker> markers = new ArrayList<>();
            for (MarkedTopic topic : topics) {
                markers.add(topic.marker.toBuilder().topics(List.of(topic.topic)).build());
            }
            return request.toBuilder().markers(markers).build();
        }
    }

    /** Presents the topic results of all producers in a response as one flat list. */
    private static final class InResponse
            implements ResponseTopics<WriteTxnMarkersResponse, MarkedTopicResult, WritableTxnMarkerPartitionResult> {

        @Override
        public List<MarkedTopicResult> topics(WriteTxnMarkersResponse response) {
            List<MarkedTopicResult> topics = new ArrayList<>();
            for (WritableTxnMarkerResult marker : response.markers()) {
                marker.topics().forEach(topic -> topics.add(new MarkedTopicResult(marker.producerId(), topic)));
            }
            return topics;
        }

        @Override
        public List<WritableTxnMarkerPartitionResult> partitions(MarkedTopicResult topic) {
            return topic.topic.partitions();
        }

        @Override
        public MarkedTopicResult withPartitions(MarkedTopicResult topic,
                List<WritableTxnMarkerPartitionResult> partitions) {
            return new MarkedTopicResult(topic.producerId, topic.topic.toBuilder().partitions(partitions).build());
        }

        @Override
        public WriteTxnMarkersResponse response(List<MarkedTopicResult> topics) {
            Map<Long, List<WritableTxnMarkerTopicResult>> byProducer = new LinkedHashMap<>();
            for (MarkedTopicResult topic : topics) {
                byProducer.computeIfAbsent(topic.producerId, producerId -> new ArrayList<>()).add(topic.topic);
            }
            List<WritableTxnMarkerResult> markers = new ArrayList<>(byProducer.size());
            byProducer.forEach((producerId, ofProducer) -> markers.add(
                    WritableTxnMarkerResult.builder().producerId(producerId).topics(ofProducer).build()));
            return WriteTxnMarkersResponse.builder().markers(markers).build();
        }
    }
}
