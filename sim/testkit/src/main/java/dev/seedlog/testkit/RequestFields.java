package dev.seedlog.testkit;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.RequestHeader;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a request into named fields, so that {@link Difference} can report which field differs between two runs.
 * Record contents are listed before the request body, because a changed record also changes lengths and checksums.
 */
final class RequestFields {

    private final Map<String, String> fields = new LinkedHashMap<>();
    private int records;

    private RequestFields() {
    }

    /** The parts of a request as text, by their names. */
    static Map<String, String> of(byte[] frame) {
        RequestFields request = new RequestFields();
        try {
            request.decode(frame);
        } catch (WireFormatException | UnsupportedVersionException | BadBatchException | LinkageError undecodable) {
            // The process may use another protocol, or a codec may be missing. The raw bytes can still be compared.
        }
        request.fields.put("their bytes", escape(frame));
        return request.fields;
    }

    private void decode(byte[] frame) {
        ByteBuffer head = ByteBuffer.wrap(frame);
        Api api = frame.length < Long.BYTES || head.getInt() != head.remaining() ? null : Api.forId(head.getShort());
        if (api == null) {
            return;
        }
        short version = head.getShort();
        WireReader in = new WireReader().wrap(new UnsafeBuffer(frame), Integer.BYTES, frame.length - Integer.BYTES);
        fields.put("the request header", RequestHeader.read(in, api.requestHeaderVersion(version)).toString());
        WireMessage request = api.readRequest(in, version);
        if (request instanceof ProduceRequest produce) {
            produce.topicData().forEach(topic -> topic.partitionData().forEach(data -> addRecords(data.records())));
        }
        fields.put("a field", request.toString());
    }

    private void addRecords(@Nullable Payload payload) {
        if (payload instanceof Payload.Bytes batch) {
            RecordReader record = new RecordReader(new Codecs(CodecInstances.pureJava()));
            for (record.wrap(new RecordBatch().wrap(batch.slice().buffer(), batch.slice().offset())); record.next();) {
                String ofRecord = " of record " + ++records;
                add("the key" + ofRecord, record.key());
                add("the value" + ofRecord, record.value());
                for (HeaderCursor header = record.headers(); header.next();) {
                    add("the header '" + header.key() + "'" + ofRecord, header.value());
                }
                fields.put("the timestamp" + ofRecord, String.valueOf(record.timestamp()));
            }
        }
    }

    private void add(String name, @Nullable BufferSlice value) {
        fields.merge(name, value == null ? "null" : escape(value.toByteArray()), (old, added) -> old + ", " + added);
    }

    private static String escape(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte each : bytes) {
            text.append(each >= ' ' && each <= '~' ? (char) each : "\\x" + HexFormat.of().toHexDigits(each));
        }
        return text.toString();
    }
}
