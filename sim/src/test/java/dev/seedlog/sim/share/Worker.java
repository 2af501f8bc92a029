package dev.seedlog.sim.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.share.AcknowledgeType;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ShareAcknowledgeRequest;
import dev.seedlog.wire.message.ShareAcknowledgeResponse;
import dev.seedlog.wire.message.ShareFetchRequest;
import dev.seedlog.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A member's connection to one broker, with a share session for all partitions. It sends each request once. Acquired
 * records are written as {@code 0-4}, with the delivery count as {@code 0-4#2}, and with the partition as
 * {@code 3:0-4}.
 */
final class Worker {

    private final WorkQueue queue;
    private final String memberId;
    private final SimulatedNode broker;
    private final ShareFetchRequest.Builder settings = ShareFetchRequest.builder().groupId(WorkQueue.GROUP)
            .maxWaitMs(2_000).minBytes(1).maxRecords(500).batchSize(500);
    private WireClient connection;
    private int epoch;
    private ShareFetchResponse last;
    private List<Long> bases = List.of();

    Worker(WorkQueue queue, String memberId, SimulatedNode broker) {
        this.queue = queue;
        this.memberId = memberId;
        this.broker = broker;
        connection = broker.connect();
    }

    /** Changes the following fetches. */
    Worker with(Consumer<ShareFetchRequest.Builder> change) {
        change.accept(settings);
        return this;
    }

    /** The following fetches acquire at most so many records. */
    Worker exactly(int maxRecords) {
        return with(request -> request.shareAcquireMode((byte) 1).maxRecords(maxRecords));
    }

    /** The next request has this epoch. */
    Worker atEpoch(int value) {
        epoch = value;
        return this;
    }

    /** Sends the following requests on a new connection, and leaves the old one open. */
    Worker onAnotherConnection() {
        connection = broker.connect();
        return this;
    }

    /** Sends the following requests on a new connection of a user. */
    Worker as(String user) {
        connection = queue.cluster.connect(broker.address(), WorkQueue.authentication(user));
        return this;
    }

    void crash() {
        connection.close();
        queue.pass(100);
    }

    String fetch() {
        return beginFetch().receive();
    }

    /** Sends a fetch with acknowledgements for partition 0. */
    Worker beginFetch(ShareFetchRequest.AcknowledgementBatch... acknowledgements) {
        List<ShareFetchRequest.FetchPartition> partitions = IntStream.range(0, queue.partitions())
                .mapToObj(index -> ShareFetchRequest.FetchPartition.builder().partitionIndex(index)
                        .acknowledgementBatches(index == 0 ? List.of(acknowledgements) : List.of()).build())
                .toList();
        connection.send(Api.SHARE_FETCH, 2, settings.memberId(memberId).shareSessionEpoch(epoch++).topics(
                List.of(ShareFetchRequest.FetchTopic.builder().topicId(queue.id()).partitions(partitions).build()))
                .build());
        return this;
    }

    boolean hasResponse() {
        return connection.hasResponse();
    }

    /** The acquired records of the next response, or its errors. */
    String receive() {
        last = connection.receive(Api.SHARE_FETCH, 2, ShareFetchResponse::read);
        StringJoiner text = new StringJoiner(" ");
        addError(text, last.errorCode());
        last.responses().stream().flatMap(topic -> topic.partitions().stream()).forEach(partition -> {
            addError(text, partition.errorCode());
            addError(text, partition.acknowledgeErrorCode());
            partition.acquiredRecords().forEach(range -> text.add(
                    (queue.partitions() > 1 ? partition.partitionIndex() + ":" : "") + range.firstOffset()
                            + (range.lastOffset() > range.firstOffset() ? "-" + range.lastOffset() : "")
                            + (range.deliveryCount() > 1 ? "#" + range.deliveryCount() : "")));
            bases = baseOffsets(partition.records());
        });
        return text.toString();
    }

    /** The base offsets of the batches that the last partition of the last response had. */
    List<Long> batches() {
        return bases;
    }

    ShareFetchResponse lastResponse() {
        return last;
    }

    private static List<Long> baseOffsets(Payload records) {
        List<Long> offsets = new ArrayList<>();
        BufferSlice bytes = ((Payload.Bytes) records).slice();
        BatchCursor cursor = new BatchCursor().wrap(bytes.buffer(), bytes.offset(), bytes.lengthBytes());
        while (cursor.next() == BatchCursor.Step.BATCH) {
            assertTrue(cursor.batch().isCrcValid());
            offsets.add(cursor.batch().baseOffset());
        }
        assertEquals(bytes.offset() + bytes.lengthBytes(), cursor.position(), "the records end with a whole batch");
        return offsets;
    }

    private static void addError(StringJoiner text, short code) {
        if (code != 0) {
            text.add(ErrorCode.forCode(code).name());
        }
    }

    ErrorCode accept(long first, long last) {
        return acknowledge(batch(first, last, AcknowledgeType.ACCEPT));
    }

    ErrorCode release(long first, long last) {
        return acknowledge(batch(first, last, AcknowledgeType.RELEASE));
    }

    ErrorCode reject(long first, long last) {
        return acknowledge(batch(first, last, AcknowledgeType.REJECT));
    }

    ErrorCode renew(long first, long last) {
        return acknowledge(batch(first, last, AcknowledgeType.RENEW));
    }

    /** Closes the session. */
    ErrorCode close(ShareFetchRequest.AcknowledgementBatch... acknowledgements) {
        return atEpoch(-1).acknowledge(acknowledgements);
    }

    static ShareFetchRequest.AcknowledgementBatch batch(long first, long last, AcknowledgeType... types) {
        return ShareFetchRequest.AcknowledgementBatch.builder().firstOffset(first).lastOffset(last)
                .acknowledgeTypes(Stream.of(types).map(type -> (byte) type.ordinal()).toList()).build();
    }

    /** Sends ShareAcknowledge for partition 0, and returns the error of the request or of the partition. */
    ErrorCode acknowledge(ShareFetchRequest.AcknowledgementBatch... batches) {
        return beginAcknowledge(batches).receiveAcknowledged();
    }

    Worker beginAcknowledge(ShareFetchRequest.AcknowledgementBatch... batches) {
        var partition = ShareAcknowledgeRequest.AcknowledgePartition.builder().acknowledgementBatches(Stream.of(batches)
                .map(each -> ShareAcknowledgeRequest.AcknowledgementBatch.builder().firstOffset(each.firstOffset())
                        .lastOffset(each.lastOffset()).acknowledgeTypes(each.acknowledgeTypes()).build())
                .toList());
        connection.send(Api.SHARE_ACKNOWLEDGE, 2, ShareAcknowledgeRequest.builder().groupId(WorkQueue.GROUP)
                .memberId(memberId).shareSessionEpoch(epoch++).isRenewAck(true)
                .topics(List.of(ShareAcknowledgeRequest.AcknowledgeTopic.builder().topicId(queue.id())
                        .partitions(List.of(partition.build())).build()))
                .build());
        return this;
    }

    ErrorCode receiveAcknowledged() {
        ShareAcknowledgeResponse response =
                connection.receive(Api.SHARE_ACKNOWLEDGE, 2, ShareAcknowledgeResponse::read);
        return ErrorCode.forCode(response.responses().isEmpty() ? response.errorCode()
                : response.responses().get(0).partitions().get(0).errorCode());
    }
}
