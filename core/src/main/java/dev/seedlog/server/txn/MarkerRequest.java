package dev.seedlog.server.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.txn.Transaction;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.WriteTxnMarkersRequest;
import dev.seedlog.wire.message.WriteTxnMarkersResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Builds one WriteTxnMarkers request for a broker, and applies the response to the transactions involved. */
final class MarkerRequest {

    private static final byte TRANSACTION_V2 = 2;

    private final Map<PendingMarkers, List<TopicPartition>> partitions = new LinkedHashMap<>();

    /** The transactions. */
    Set<PendingMarkers> transactions() {
        return partitions.keySet();
    }

    void add(PendingMarkers markers, TopicPartition partition) {
        partitions.computeIfAbsent(markers, each -> new ArrayList<>()).add(partition);
    }

    WriteTxnMarkersRequest toMessage() {
        List<WriteTxnMarkersRequest.WritableTxnMarker> all = new ArrayList<>(partitions.size());
        partitions.forEach((markers, of) -> all.add(marker(markers, of)));
        return WriteTxnMarkersRequest.builder().markers(all).build();
    }

    private static WriteTxnMarkersRequest.WritableTxnMarker marker(PendingMarkers markers, List<TopicPartition> of) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        of.forEach(partition -> byTopic.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                .add(partition.partition()));
        List<WriteTxnMarkersRequest.WritableTxnMarkerTopic> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((topic, ids) -> topics.add(WriteTxnMarkersRequest.WritableTxnMarkerTopic.builder().name(topic)
                .partitionIndexes(IntList.copyOf(ids)).build()));
        Transaction transaction = markers.transaction();
        return WriteTxnMarkersRequest.WritableTxnMarker.builder().producerId(transaction.producer().id())
                .producerEpoch(transaction.producer().epoch()).transactionResult(transaction.isCommitted())
                .coordinatorEpoch(markers.coordinatorEpoch()).topics(topics)
                .transactionVersion(transaction.usesTransactionV2() ? TRANSACTION_V2 : 0).build();
    }

    /** Records which partitions have their markers. Returns the transactions that need a retry for the others. */
    Set<PendingMarkers> responded(WriteTxnMarkersResponse response) {
        Set<PendingMarkers> unfinished = new LinkedHashSet<>();
        for (Map.Entry<PendingMarkers, List<TopicPartition>> each : partitions.entrySet()) {
            PendingMarkers markers = each.getKey();
            for (TopicPartition partition : each.getValue()) {
                ErrorCode error = errorOf(markers.transaction().producer().id(), partition, response);
                // A partition that rejects the epoch has seen a later one, so the transaction is no longer open there.
                if (error == ErrorCode.NONE || error == ErrorCode.INVALID_PRODUCER_EPOCH) {
                    markers.written(partition);
                } else {
                    markers.failed(partition);
                    unfinished.add(markers);
                }
            }
        }
        return unfinished;
    }

    /** Marks all partitions for a retry. Their markers may have been written, but a second marker is harmless. */
    void failed() {
        partitions.forEach((markers, of) -> of.forEach(markers::failed));
    }

    private static ErrorCode errorOf(long producerId, TopicPartition partition, WriteTxnMarkersResponse response) {
        for (WriteTxnMarkersResponse.WritableTxnMarkerResult marker : response.markers()) {
            if (marker.producerId() != producerId) {
                continue;
            }
            for (WriteTxnMarkersResponse.WritableTxnMarkerTopicResult topic : marker.topics()) {
                for (WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult result : topic.partitions()) {
                    if (topic.name().equals(partition.topic()) && result.partitionIndex() == partition.partition()) {
                        return ErrorCode.forCode(result.errorCode());
                    }
                }
            }
        }
        return ErrorCode.UNKNOWN_SERVER_ERROR;
    }
}
