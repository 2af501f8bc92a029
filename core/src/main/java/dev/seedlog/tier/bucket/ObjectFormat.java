package dev.seedlog.tier.bucket;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.agrona.ExpandableArrayBuffer;

/**
 * The binary format shared by manifests, segment indexes and the cluster claim. An object consists of a four-letter
 * magic number for its type, a CRC32C of the remaining bytes, a 16-bit format version, and the fields, which are
 * encoded as in Kafka's flexible message versions.
 */
enum ObjectFormat {
    MANIFEST("SLMF", "manifest"), INDEX("SLIX", "index"), CLUSTER("SLCL", "cluster claim");

    private static final short VERSION = 1;
    private static final int CHECKSUM_AT = 4;
    private static final int VERSION_AT = 8;

    private final int magic;
    private final String noun;

    ObjectFormat(String letters, String noun) {
        this.magic = ByteBuffer.wrap(letters.getBytes(StandardCharsets.US_ASCII)).getInt();
        this.noun = noun;
    }

    byte[] encode(Consumer<WireWriter> fields) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(buffer, 0);
        out.writeInt32(magic);
        out.writeInt32(0);
        out.writeInt16(VERSION);
        fields.accept(out);
        byte[] bytes = Arrays.copyOf(buffer.byteArray(), out.sizeBytes());
        ByteBuffer.wrap(bytes).putInt(CHECKSUM_AT, checksum(bytes, VERSION_AT));
        return bytes;
    }

    /**
     * Validates the header and checksum, and decodes the fields.
     *
     * @throws BadObjectException if the bytes are not a valid object of this type and format version
     */
    <T> T decode(byte[] bytes, Function<WireReader, T> fields) {
        try {
            WireReader in = new WireReader().wrap(BufferSlice.of(bytes));
            if (in.readInt32("kind") != magic) {
                throw BadObjectException.corrupted("it is not a valid " + noun);
            }
            if (in.readInt32("checksum") != checksum(bytes, VERSION_AT)) {
                throw BadObjectException.corrupted("its checksum is wrong");
            }
            short version = in.readInt16("version");
            if (version != VERSION) {
                throw new BadObjectException("the " + noun + " has format " + version + ", but this release reads "
                        + VERSION + "; use the release that wrote it", true);
            }
            T decoded = fields.apply(in);
            in.requireEnd(noun);
            return decoded;
        } catch (WireFormatException e) {
            throw BadObjectException.corrupted(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the checksum stored in the header of an encoded object. */
    static int checksumIn(byte[] encoded) {
        return ByteBuffer.wrap(encoded).getInt(CHECKSUM_AT);
    }

    /** Computes the CRC32C of the bytes from index {@code from} to the end. */
    static int checksum(byte[] bytes, int from) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, bytes.length - from);
        return (int) crc.getValue();
    }

    static <T> void writeList(WireWriter out, Collection<T> elements, Consumer<T> writeOne) {
        out.writeCount(true, false, elements, "list");
        elements.forEach(writeOne);
    }

    static <T> List<T> readList(WireReader in, Supplier<T> readOne) {
        int count = in.readCount(true, false, 1, "list");
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(readOne.get());
        }
        return Collections.unmodifiableList(elements);
    }

    static void writeText(WireWriter out, String text) {
        out.writeString(true, false, text, "text");
    }

    static String readText(WireReader in) {
        return requireNonNull(in.readString(true, false, "text"));
    }

    static void writeEpochs(WireWriter out, List<EpochEntry> epochs) {
        writeList(out, epochs, entry -> {
            out.writeInt32(entry.epoch());
            out.writeInt64(entry.startOffset());
        });
    }

    static List<EpochEntry> readEpochs(WireReader in) {
        return readList(in, () -> new EpochEntry(in.readInt32("epoch"), in.readInt64("start offset")));
    }
}
