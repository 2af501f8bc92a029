package dev.seedlog.quorum.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.GoldenFile;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.raft.ControlRecord;
import dev.seedlog.raft.Endpoints;
import dev.seedlog.raft.ReplicaKey;
import dev.seedlog.raft.Voter;
import dev.seedlog.raft.VoterSet;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.RecordReader;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pins the formats of the metadata log's sidecar files. */
class MetadataSidecarsTest {

    @Test
    void theCommittedOffsetMatchesItsGoldenFile() {
        byte[] golden = GoldenFile.assertMatches("sidecar-committed-offset-v1.txt", CommittedOffsetFile.encode(42));
        assertEquals(42, CommittedOffsetFile.decode("path", golden));
    }

    @Test
    void aTornOverwriteOfTheCommittedOffsetNeverYieldsAnotherOffset() {
        byte[] next = CommittedOffsetFile.encode(100);
        for (int written = 0; written <= next.length; written++) {
            byte[] torn = CommittedOffsetFile.encode(99);
            System.arraycopy(next, 0, torn, 0, written);
            assertTrue(List.of(0L, 99L, 100L).contains(CommittedOffsetFile.decode("path", torn)));
        }
    }

    @Test
    void anOverlongCommittedOffsetFileIsReplaced() {
        MemoryDisk disk = new MemoryDisk();
        disk.createDirectories("/log");
        disk.put("/log/" + CommittedOffsetFile.FILE, new byte[4_096]);
        new CommittedOffsetFile(disk, "/log").advanceTo(7);
        assertEquals(7, CommittedOffsetFile.read(disk, "/log", ""));
    }

    @Test
    void theRepairMarkerMatchesItsGoldenFileAndStaysPendingWhenCorrupt() {
        MemoryDisk disk = new MemoryDisk();
        disk.createDirectories("/log");
        VoterSet voters = new VoterSet(List.of(Voter.of(ReplicaKey.of(2), Endpoints.NONE)));
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            byte[] marker = GoldenFile.assertMatches("sidecar-metadata-repair-v1.bin",
                    MetadataRepair.encodeMarker(new BatchBuilder(codecs), 1_000, 1, voters));
            disk.put("/log/" + MetadataRepair.MARKER, marker);
            assertEquals(List.of(new ControlRecord.Version(0, 1), new ControlRecord.Voters(0, voters)),
                    MetadataRepair.formerControls(disk, new RecordReader(codecs), "/log").stream()
                            .map(control -> control.at(0)).toList());

            marker[MetadataRepair.MARKER.length() + 1] ^= 2;
            disk.put("/log/" + MetadataRepair.MARKER, marker);
            assertEquals(List.of(), MetadataRepair.formerControls(disk, new RecordReader(codecs), "/log"));
            assertTrue(MetadataRepair.isPending(disk, "/log"));
        }
    }
}
