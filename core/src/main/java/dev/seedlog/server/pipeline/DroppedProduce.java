package dev.seedlog.server.pipeline;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ProduceResponse;
import dev.seedlog.wire.message.RequestHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A single-partition produce request whose records were discarded on arrival because they would not fit in the heap.
 * Keeps just enough of the request to return an error.
 */
record DroppedProduce(RequestHeader header, String topic, Uuid topicId, int partition) {
    private static final short FIRST_FLEXIBLE_VERSION = 9;
    private static final short FIRST_VERSION_WITH_TOPIC_ID = 13;

    /** Reads the first bytes of a frame. Returns null for any other request, and for one that expects no response. */
    static @Nullable DroppedProduce read(BufferSlice head) {
        RequestFrame frame = new RequestFrame(head.buffer(), head.offset(), head.lengthBytes());
        short version = frame.version();
        try {
            return frame.apiKey() == Api.PRODUCE.id() ? read(new WireReader().wrap(head), version) : null;
        } catch (WireFormatException e) {
            return null;
        }
    }

    private static @Nullable DroppedProduce read(WireReader in, short version) {
        boolean isFlexible = version >= FIRST_FLEXIBLE_VERSION;
        boolean hasId = version >= FIRST_VERSION_WITH_TOPIC_ID;
        RequestHeader header = RequestHeader.read(in, Api.PRODUCE.requestHeaderVersion(version));
        in.readString(isFlexible, true, "transactionalId");
        short acks = in.readInt16("acks");
        in.readInt32("timeoutMs");
        if (acks == 0 || in.readCount(isFlexible, false, 1, "topicData") != 1) {
            return null;
        }
        String topic = hasId ? "" : requireNonNull(in.readString(isFlexible, false, "name"));
        Uuid topicId = hasId ? in.readUuid("topicId") : Uuid.ZERO;
        return in.readCount(isFlexible, false, 1, "partitionData") != 1 ? null
                : new DroppedProduce(header, topic, topicId, in.readInt32("index"));
    }

    ProduceResponse rejection() {
        var rejected = ProduceResponse.PartitionProduceResponse.builder().index(partition).baseOffset(-1)
                .errorCode(ErrorCode.MESSAGE_TOO_LARGE.code())
                .errorMessage("the request is too large for the broker's heap").build();
        return ProduceResponse.builder().responses(List.of(ProduceResponse.TopicProduceResponse.builder().name(topic)
                .topicId(topicId).partitionResponses(List.of(rejected)).build())).build();
    }
}
