package dev.seedlog.metadata;

import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.metadata.MetadataRecordType;
import dev.seedlog.wire.metadata.NoOpRecord;

/**
 * A record of {@code __cluster_metadata}.
 *
 * @param value the record
 * @param version the record's format version
 */
public record MetadataRecord(WireMessage value, short version) {

    /** A record of version 0. */
    public static MetadataRecord of(WireMessage value) {
        return new MetadataRecord(value, (short) 0);
    }

    /** A record of a version. */
    public static MetadataRecord of(WireMessage value, int version) {
        return new MetadataRecord(value, (short) version);
    }

    public MetadataRecordType type() {
        return MetadataRecordType.of(value);
    }

    /** A record that changes nothing. Its commit shows that the quorum works (KIP-835). */
    public static MetadataRecord noOp() {
        return of(NoOpRecord.builder().build());
    }
}
