package dev.seedlog.quorum.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.RecordReader;
import dev.seedlog.wire.metadata.TopicRecord;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnapshotReaderTest {

    private static final String PATH = "/data/snapshot";

    private final MemoryDisk disk = new MemoryDisk();
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final SnapshotReader reader = new SnapshotReader(disk, new RecordReader(codecs, 1_000_000));
    private final List<MetadataRecord> records = List.of(topic("orders", 1), topic("returns", 2));
    private final byte[] whole = SnapshotEncoder.encode(new BatchBuilder(codecs, CompressionLevels.DEFAULT), 3, 1_000,
            900, 0, VoterSet.EMPTY, records);

    private static MetadataRecord topic(String name, int id) {
        return new MetadataRecord(TopicRecord.builder().name(name).topicId(new Uuid(id, id)).build(), (short) 0);
    }

    @Test
    void readsTheWrittenSnapshot() {
        disk.put(PATH, whole);
        SnapshotReader.Content content = reader.read(PATH, 7);
        assertEquals(records, content.records());
        assertEquals(900, content.lastContainedTimestampMs());
    }

    @Test
    void rejectsTruncatedSnapshotsByFileName() {
        for (int length = 0; length < whole.length; length++) {
            disk.put(PATH, Arrays.copyOf(whole, length));
            CorruptFileException rejection = assertThrows(CorruptFileException.class, () -> reader.read(PATH, 7),
                    "with " + length + " bytes");
            assertTrue(rejection.getMessage().contains(PATH), rejection.getMessage());
        }
    }
}
