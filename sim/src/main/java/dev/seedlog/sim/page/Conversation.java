package dev.seedlog.sim.page;

import dev.seedlog.sim.cluster.FrameSplitter;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;

/** Splits one connection's bytes into requests and responses, decodes them, and adds them to the timeline viewer. */
final class Conversation {

    private static final int MAX_DECODED_BYTES = 16 << 20;

    /** A request without a response yet. */
    private record Request(Api api, short version, Mark mark) {
    }

    /** A message in flight. It has arrived once the receiver has read {@code endPosition} bytes from the connection. */
    private record InFlight(long endPosition, Mark mark) {
    }

    /** The bytes in one direction. */
    private static final class Direction implements FrameSplitter.Receiver {
        private final FrameSplitter splitter = new FrameSplitter(this);
        private final Deque<ByteBuffer> undecoded = new ArrayDeque<>();
        private final Deque<InFlight> inFlight = new ArrayDeque<>();
        private long framedBytes;
        private long readBytes;

        @Override
        public boolean wants(ByteBuffer head, int sizeBytes) {
            return true;
        }

        @Override
        public void onFrame(ByteBuffer frame) {
            undecoded.add(frame);
        }
    }

    private final Page page;
    private final MessageText texts;
    private final long id;
    private final Direction requests = new Direction();
    private final Direction responses = new Direction();
    private final Map<Integer, Request> pending = new HashMap<>();
    /** An incremental fetch does not name the partitions of its session. */
    private final Set<String> fetched = new TreeSet<>();

    Conversation(Page page, MessageText texts, long id) {
        this.page = page;
        this.texts = texts;
        this.id = id;
    }

    void onSent(long nanos, boolean isRequest, String from, String to, byte[] bytes) {
        Direction way = isRequest ? requests : responses;
        way.splitter.add(bytes);
        for (ByteBuffer frame = way.undecoded.poll(); frame != null; frame = way.undecoded.poll()) {
            int sizeBytes = frame.capacity();
            Mark mark = page.add(new Mark(Mark.Kind.MESSAGE, from, nanos, "undecodable").until(Mark.OPEN));
            WireReader in = new WireReader().wrap(new UnsafeBuffer(frame), 0, sizeBytes)
                    .limitMemory(MAX_DECODED_BYTES);
            decode(mark.data(to, isRequest, "", sizeBytes), isRequest, to, in,
                    frame);
            way.framedBytes += Integer.BYTES + sizeBytes;
            way.inFlight.add(new InFlight(way.framedBytes, mark));
        }
    }

    void onRead(long nanos, boolean isRequest, int lengthBytes) {
        Direction way = isRequest ? requests : responses;
        way.readBytes += lengthBytes;
        while (!way.inFlight.isEmpty() && way.inFlight.element().endPosition <= way.readBytes) {
            way.inFlight.remove().mark.until(nanos);
        }
    }

    private void decode(Mark mark, boolean isRequest, String to, WireReader in, ByteBuffer frame) {
        try {
            int correlationId = isRequest ? decodeRequest(mark, in, frame) : decodeResponse(mark, in, frame);
            mark.data(to, isRequest, id + "/" + correlationId, frame.capacity());
        } catch (RuntimeException e) {
            // Hostile clients send anything, and SASL tokens may come without a header.
            mark.status("fail").addDetail("Failed to decode the message: " + e);
        }
    }

    private int decodeRequest(Mark mark, WireReader in, ByteBuffer frame) {
        Api api = Api.forId(frame.getShort());
        if (api == null) {
            throw in.malformed("request_api_key", "unknown");
        }
        short version = frame.getShort();
        RequestHeader header = RequestHeader.read(in, api.requestHeaderVersion(version));
        pending.put(header.correlationId(), new Request(api, version, mark.label(api.apiName() + " v" + version)));
        texts.describe(api.readRequest(in, version), mark);
        if (api == Api.FETCH) {
            fetched.addAll(mark.subjects());
            mark.subjects().addAll(fetched);
        }
        return header.correlationId();
    }

    private int decodeResponse(Mark mark, WireReader in, ByteBuffer frame) {
        Request request = pending.remove(frame.getInt());
        if (request == null) {
            throw in.malformed("correlation_id", "no matching request");
        }
        ResponseHeader header = ResponseHeader.read(in, request.api.responseHeaderVersion(request.version));
        WireMessage response = request.api.readResponse(in, request.version);
        Set<ErrorCode> errors = new TreeSet<>();
        response.countErrors(code -> errors.add(ErrorCode.forCode(code)));
        errors.remove(ErrorCode.NONE);
        mark.label(request.api.apiName() + " response" + (errors.isEmpty() ? "" : " " + errors))
                .status(errors.isEmpty() ? "" : "fail");
        texts.describe(response, mark);
        mark.subjects().addAll(request.mark.subjects());
        request.mark.subjects().addAll(mark.subjects());
        return header.correlationId();
    }
}
