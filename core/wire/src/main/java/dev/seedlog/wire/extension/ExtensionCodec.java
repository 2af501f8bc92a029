package dev.seedlog.wire.extension;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Serialization helpers shared by the generated classes for Seedlog's tagged fields. If a value ends with a string,
 * byte array or list, that component has no length prefix and extends to the end of the tagged field.
 */
final class ExtensionCodec {

    private ExtensionCodec() {
    }

    static @Nullable UnknownTaggedField find(WireMessage carrier, int tag) {
        List<UnknownTaggedField> fields = carrier.unknownTaggedFields();
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).tag() == tag) {
                return fields.get(i);
            }
        }
        return null;
    }

    /** A malformed field counts as absent, because another fork of Kafka may use the same tag. */
    static <T> @Nullable T read(WireMessage carrier, int tag, Function<WireReader, T> reader) {
        UnknownTaggedField field = find(carrier, tag);
        if (field == null) {
            return null;
        }
        try {
            WireReader in = new WireReader().wrap(field.data());
            T value = reader.apply(in);
            return in.remaining() == 0 ? value : null;
        } catch (WireFormatException e) {
            return null;
        }
    }

    static UnknownTaggedField encode(Extension extension) {
        WireWriter out = WireWriter.measuring();
        extension.write(out);
        byte[] bytes = new byte[out.sizeBytes()];
        extension.write(out.wrap(new UnsafeBuffer(bytes), 0));
        return new UnknownTaggedField(extension.tag(), BufferSlice.of(bytes));
    }

    static <T> List<T> readEntries(WireReader in, Function<WireReader, T> reader) {
        List<T> entries = new ArrayList<>();
        while (in.remaining() > 0) {
            entries.add(reader.apply(in));
        }
        return entries;
    }

    /** A count that is too large ends with the bytes, because each entry has some. */
    static <T> List<T> readCountedEntries(WireReader in, Function<WireReader, T> reader) {
        List<T> entries = new ArrayList<>();
        for (int left = in.readInt32("count"); left > 0; left--) {
            entries.add(reader.apply(in));
        }
        return entries;
    }

    static BufferSlice readBytes(WireReader in) {
        return in.readUnknownTag(0).data();
    }

    static String readString(WireReader in) {
        return new String(readBytes(in).toByteArray(), UTF_8);
    }

    static void writeBytes(WireWriter out, BufferSlice bytes) {
        for (byte each : bytes.toByteArray()) {
            out.writeInt8(each);
        }
    }

    static void writeString(WireWriter out, String text) {
        writeBytes(out, BufferSlice.of(text.getBytes(UTF_8)));
    }
}
