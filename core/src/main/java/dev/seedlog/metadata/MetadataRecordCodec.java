package dev.seedlog.metadata;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.metadata.MetadataRecordType;

/**
 * Encodes the records of {@code __cluster_metadata}: frame version, record type and record version as unsigned varints,
 * then the record.
 */
public final class MetadataRecordCodec {

    private static final int FRAME_VERSION = 1;

    private MetadataRecordCodec() {
    }

    /** The encoded size. */
    public static int sizeBytes(MetadataRecord record) {
        WireWriter measure = WireWriter.measuring();
        write(measure, record);
        return measure.sizeBytes();
    }

    /** Encodes a record. */
    public static void write(WireWriter out, MetadataRecord record) {
        out.writeUnsignedVarint(FRAME_VERSION);
        out.writeUnsignedVarint(record.type().id());
        out.writeUnsignedVarint(record.version());
        record.value().write(out, record.version());
    }

    /**
     * Decodes a record. The bytes are copied first, because the image refers to them longer than the buffer is valid.
     *
     * @param offset the record's offset, for errors
     * @throws MetadataReplayException if the record is malformed, or if its type or version is unknown
     */
    public static MetadataRecord read(BufferSlice bytes, long offset) {
        WireReader in = new WireReader().wrap(BufferSlice.of(bytes.toByteArray()));
        String name = "of unknown type";
        try {
            int frame = in.readUnsignedVarint("frame version");
            if (frame != FRAME_VERSION) {
                throw new MetadataReplayException(offset, name, "frame version " + frame + " is not " + FRAME_VERSION);
            }
            int id = in.readUnsignedVarint("record type");
            MetadataRecordType type = MetadataRecordType.forId(id);
            int version = in.readUnsignedVarint("record version");
            if (type == null) {
                throw new MetadataReplayException(offset, "type " + id + " version " + version,
                        "this version does not know the type");
            }
            name = type.recordName() + " version " + version;
            if (version < type.lowestVersion() || version > type.highestVersion()) {
                throw new MetadataReplayException(offset, name,
                        "the supported versions are " + type.lowestVersion() + " to " + type.highestVersion());
            }
            WireMessage value = type.read(in, (short) version);
            in.requireEnd(type.recordName());
            return new MetadataRecord(value, (short) version);
        } catch (WireFormatException | UnsupportedVersionException e) {
            throw new MetadataReplayException(offset, name, String.valueOf(e.getMessage()), e);
        }
    }
}
