package dev.seedlog.server.partition;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.server.service.TopicSplitter;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceRequest.PartitionProduceData;
import dev.seedlog.wire.message.ProduceRequest.TopicProduceData;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.ProduceResponse.NodeEndpoint;
import dev.seedlog.wire.message.ProduceResponse.PartitionProduceResponse;
import dev.seedlog.wire.message.ProduceResponse.TopicProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Splits a Produce request across the shards (event loop threads) that own the partitions. Other shards get a reference
 * to the received records instead of a copy.
 */
final class ProduceSplitter
        extends TopicSplitter<ProduceRequest, TopicProduceData, PartitionProduceData,
                ProduceResponse, TopicProduceResponse, PartitionProduceResponse> {

    ProduceSplitter() {
        super(ProduceRequest.topicAccessors(), ProduceResponse.topicAccessors());
    }

    @Override
    protected ProduceResponse withShared(ProduceResponse joined, List<ProduceResponse> responses) {
        TreeMap<Integer, NodeEndpoint> endpoints = new TreeMap<>();
        for (ProduceResponse response : responses) {
            if (response != null) {
                response.nodeEndpoints().forEach(endpoint -> endpoints.put(endpoint.nodeId(), endpoint));
            }
        }
        return endpoints.isEmpty() ? joined
                : joined.toBuilder().nodeEndpoints(new ArrayList<>(endpoints.values())).build();
    }

    @Override
    public ProduceRequest retain(ProduceRequest part, UnaryOperator<BufferSlice> retainer) {
        List<TopicProduceData> topics = new ArrayList<>(part.topicData().size());
        for (TopicProduceData topic : part.topicData()) {
            List<PartitionProduceData> partitions = new ArrayList<>(topic.partitionData().size());
            for (PartitionProduceData partition : topic.partitionData()) {
                partitions.add(retain(partition, retainer));
            }
            topics.add(topic.toBuilder().partitionData(partitions).build());
        }
        return part.toBuilder().topicData(topics).build();
    }

    private static PartitionProduceData retain(PartitionProduceData partition, UnaryOperator<BufferSlice> retainer) {
        if (!(partition.records() instanceof Payload.Bytes received) || received.sizeBytes() == 0) {
            return partition;
        }
        return partition.toBuilder().records(Payload.of(retainer.apply(received.slice()))).build();
    }
}
