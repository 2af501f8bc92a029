package dev.seedlog.server.share;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.MemoryRegion;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.QuotaChargedField;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends a shard's dead-letter batches to each broker in order, and limits the bytes in flight. All groups use the same
 * connection to a broker, and a request that overflows the connection's send queue fails. Without this limit, large
 * batches would overflow the queue and be copied on every retry, and other share groups' writes would fail too.
 */
final class DeadLetterSender {

    /** Well below the capacity of a send queue. A larger batch is sent alone. */
    private static final int MAX_IN_FLIGHT_BYTES = 256 * 1_024;
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;

    private final BrokerRequests brokers;
    private final Map<Integer, Destination> destinations = new TreeMap<>();

    /** A request that has not been sent yet. */
    private record Queued(ProduceRequest request, int sizeBytes, Reply<ProduceResponse> reply) {
    }

    DeadLetterSender(BrokerRequests brokers) {
        this.brokers = brokers;
    }

    /** Refers to the batch as a region, because a copy would permanently enlarge the connection's encoding buffer. */
    static ProduceRequest request(TopicImage topic, int index, BufferSlice batch, int timeoutMs) {
        return ProduceRequest.builder().acks((short) -1).timeoutMs(timeoutMs)
                .unknownTaggedFields(Extension.fields(new QuotaChargedField()))
                .topicData(List.of(ProduceRequest.TopicProduceData.builder().name(topic.name()).topicId(topic.id())
                        .partitionData(List.of(ProduceRequest.PartitionProduceData.builder().index(index)
                                .records(Payload.of(new MemoryRegion(batch))).build()))
                        .build()))
                .build();
    }

    /** The caller must keep the request's memory reserved until the reply, which may come before this returns. */
    void send(int brokerId, ProduceRequest request, int sizeBytes, Reply<ProduceResponse> reply) {
        Destination destination = destinations.computeIfAbsent(brokerId, Destination::new);
        destination.queue.add(new Queued(request, sizeBytes, reply));
        destination.drain();
    }

    /** The requests for one broker. */
    private final class Destination {
        private final int brokerId;
        private final ArrayDeque<Queued> queue = new ArrayDeque<>();
        private long inFlightBytes;

        private Destination(int brokerId) {
            this.brokerId = brokerId;
        }

        private void drain() {
            while (!queue.isEmpty()
                    && (inFlightBytes == 0 || inFlightBytes + queue.element().sizeBytes <= MAX_IN_FLIGHT_BYTES)) {
                Queued next = queue.remove();
                inFlightBytes += next.sizeBytes;
                brokers.send(brokerId, Api.PRODUCE, FIRST_VERSION_WITH_TOPIC_IDS, next.request, ProduceResponse::read,
                        2L * next.request.timeoutMs(), Reply.of(response -> {
                            inFlightBytes -= next.sizeBytes;
                            drain();
                            next.reply.respond(response);
                        }, rejection -> fail(next, rejection)));
            }
        }

        /** Also fails the queued requests, so that they do not each wait for an unreachable broker to time out. */
        private void fail(Queued sent, Rejection rejection) {
            inFlightBytes -= sent.sizeBytes;
            List<Queued> unsent = List.copyOf(queue);
            queue.clear();
            sent.reply.reject(rejection);
            unsent.forEach(each -> each.reply.reject(rejection));
        }
    }
}
