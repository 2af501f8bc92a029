package dev.seedlog.specs.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot start prints one clear line, ends with an exit status and leaves its directory unchanged. */
@Tag("slow")
class RejectionsTest {

    private static final int USAGE = 2;
    private static final String METADATA_LOG = "__cluster_metadata-0/00000000000000000000.log";

    @TempDir
    private Path folder;

    private void assertRejected(DataDirectory directory, String... words) {
        try (ForkedJvm node = directory.runSeedlog()) {
            int status = node.awaitStatus();
            assertEquals(USAGE, status, node.output());
            String line = node.output().lines().filter(each -> each.startsWith("seedlog start: ")).findFirst()
                    .orElse("");
            for (String word : words) {
                assertTrue(line.contains(word), "no '" + word + "' in: " + node.output());
            }
        }
    }

    private DataDirectory used() {
        DataDirectory directory = new DataDirectory(folder);
        try (ForkedJvm node = directory.startSeedlog()) {
            assertEquals(0, node.terminate(), node.output());
        }
        return directory;
    }

    @Test
    void aDirectoryInUseIsRejectedAndItsOwnerContinues() {
        DataDirectory directory = new DataDirectory(folder);
        try (ForkedJvm first = directory.startSeedlog()) {
            NodePorts others = NodePorts.free();
            directory.set("listeners", others.listeners());
            assertRejected(directory, directory.path().toString(), "in use by another process");
            assertTrue(first.alive());
            assertEquals(0, first.terminate(), first.output());
        }
    }

    @Test
    void aPortInUseIsNamed() throws Exception {
        DataDirectory directory = new DataDirectory(folder);
        assertRejectedWhileTaken(directory, directory.ports().client());
    }

    @Test
    void aControllersPortInUseIsNamed() throws Exception {
        DataDirectory directory = new DataDirectory(folder);
        assertRejectedWhileTaken(directory, directory.ports().controller());
    }

    private void assertRejectedWhileTaken(DataDirectory directory, int port) throws Exception {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            assertRejected(directory, "localhost:" + port, "in use");
        }
        try (ForkedJvm node = directory.startSeedlog()) {
            assertEquals(0, node.terminate(), node.output());
        }
    }

    @Test
    void directoriesOfTwoClustersAreRejected() throws Exception {
        DataDirectory directory = used();
        Path other = Files.createDirectories(folder.resolve("other"));
        Files.writeString(other.resolve("meta.properties"),
                "version=1\ncluster.id=AnotherClustersIdXXXXXX\nnode.id=1\ndirectory.id=Zm9ybWF0dGVkLWJ5LWthZg\n");
        var before = directory.contents();
        directory.set("log.dirs", directory.path() + "," + other);
        assertRejected(directory, other.toString(), "AnotherClustersIdXXXXXX");
        assertEquals(before, directory.contents());
    }

    @Test
    void anUnknownTypeOfMetadataRecordIsNamedAndNothingIsTouched() throws Exception {
        DataDirectory directory = used();
        Path log = directory.path().resolve(METADATA_LOG);
        long next = KafkaMetadataLogReader.nextOffset(log);
        // Frame version 1, type 999, version 0, no field.
        byte[] value = {1, (byte) 0xE7, 0x07, 0, 0};
        MemoryRecords batch = MemoryRecords.withRecords(next, Compression.NONE, 100,
                new SimpleRecord(1_000_000, null, value));
        ByteBuffer bytes = batch.buffer();
        byte[] raw = new byte[bytes.remaining()];
        bytes.get(raw);
        Files.write(log, raw, StandardOpenOption.APPEND);
        var before = directory.contents();
        assertRejected(directory, "999", String.valueOf(next));
        assertEquals(before, directory.contents());
    }

    @Test
    void aMissingDirectoryAndABadValueAreNamed() {
        // A format would create the directory, so it goes missing afterwards.
        DataDirectory missing = used().set("log.dirs", folder.resolve("mnt").toString());
        assertRejected(missing, folder.resolve("mnt").toString(), "log.dirs", "does not exist");
        DataDirectory bad = new DataDirectory(folder).set("num.partitions", "0");
        assertRejected(bad, "num.partitions", "'0'", "at least 1", "server.properties");
    }
}
