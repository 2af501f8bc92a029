package dev.seedlog.sim.rule;

import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Outbound;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.cluster.FrameSplitter;
import dev.seedlog.sim.rule.InterceptedRequest.Fetched;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import dev.seedlog.wire.message.ShareFetchRequest;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes and encodes the messages on one client connection. Tracks the connection's fetch session (KIP-227) or share
 * session, because an incremental request omits the partitions that have not changed.
 */
final class ConnectionCodec {

    private static final int MAX_DECODED_BYTES = 16 << 20;

    private final int brokerId;
    private final Supplier<MetadataImage> metadata;
    private final Set<Fetched> session = new LinkedHashSet<>();

    ConnectionCodec(int brokerId, Supplier<MetadataImage> metadata) {
        this.brokerId = brokerId;
        this.metadata = metadata;
    }

    /** Returns null for a malformed frame, an unsupported version or a raw SASL token, which the broker must handle. */
    @Nullable InterceptedRequest decodeRequest(ByteBuffer frame) {
        Api api = frame.capacity() < FrameSplitter.HEAD_BYTES ? null : Api.forId(frame.getShort(0));
        if (api == null) {
            return null;
        }
        short version = frame.getShort(Short.BYTES);
        WireReader in =
                new WireReader().wrap(new UnsafeBuffer(frame), 0, frame.capacity()).limitMemory(MAX_DECODED_BYTES);
        try {
            RequestHeader header = RequestHeader.read(in, api.requestHeaderVersion(version));
            WireMessage body = api.readRequest(in, version);
            return new InterceptedRequest(brokerId, api, header, body, metadata.get().topics(), updateSession(body));
        } catch (WireFormatException | UnsupportedVersionException e) {
            return null;
        }
    }

    private List<Fetched> updateSession(WireMessage request) {
        if (request instanceof FetchRequest fetch) {
            if (fetch.sessionEpoch() <= 0) {
                session.clear();
            }
            fetch.topics().forEach(topic -> topic.partitions()
                    .forEach(each -> session.add(new Fetched(topic.topic(), topic.topicId(), each.partition()))));
            fetch.forgottenTopicsData().forEach(topic -> topic.partitions()
                    .forEach(index -> session.remove(new Fetched(topic.topic(), topic.topicId(), index))));
        } else if (request instanceof ShareFetchRequest fetch) {
            if (fetch.shareSessionEpoch() == 0) {
                session.clear();
            }
            fetch.topics().forEach(topic -> topic.partitions()
                    .forEach(each -> session.add(new Fetched("", topic.topicId(), each.partitionIndex()))));
            fetch.forgottenTopicsData().forEach(topic -> topic.partitions()
                    .forEach(index -> session.remove(new Fetched("", topic.topicId(), index))));
        } else {
            return List.of();
        }
        return List.copyOf(session);
    }

    /** Decodes a copy of the broker's response, including the records in its file regions. */
    static WireMessage decodeResponse(InterceptedRequest request, Outbound frame) {
        UnsafeBuffer copy = new UnsafeBuffer(new byte[Math.toIntExact(frame.sizeBytes())]);
        int position = 0;
        for (int part = 0; part < frame.parts(); part++) {
            FileRegion region = frame.region(part);
            if (region != null) {
                region.read(0, copy, position, frame.lengthBytes(part));
            } else {
                copy.putBytes(position, frame.buffer(part), frame.offset(part), frame.lengthBytes(part));
            }
            position += frame.lengthBytes(part);
        }
        WireReader in = new WireReader().wrap(copy, Integer.BYTES, position - Integer.BYTES);
        ResponseHeader.read(in, request.api().responseHeaderVersion(request.version()));
        return request.api().readResponse(in, request.version());
    }

    static Outbound encodeResponse(InterceptedRequest request, WireMessage response) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(buffer, 0);
        int frame = out.beginFrame();
        ResponseHeader.builder().correlationId(request.header().correlationId()).build()
                .write(out, request.api().responseHeaderVersion(request.version()));
        response.write(out, request.version());
        out.endFrame(frame);
        return new Outbound().add(buffer, 0, out.bufferedBytes());
    }
}
