package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFile;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.MetadataRecordCodec;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import dev.seedlog.wire.metadata.ZkMigrationStateRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node starts on files as Kafka or another Seedlog version leaves them, or rejects them without a change. */
class DirectoryOfKafkaTest extends SingleNodeTest {

    private static final String SEGMENT = LogFileNames.file("/data/t-0", 0, LogFileNames.LOG);
    private static final String METADATA = LogFileNames.file("/data/__cluster_metadata-0", 0, LogFileNames.LOG);

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.retention.ms", "-1");
    }

    @BeforeEach
    void handOverToKafka() {
        createTopic("t", 1);
        node.stop();
        node.disk().lose("/data/" + LogFileNames.CLEAN_SHUTDOWN);
        node.disk().overwrite("/data/" + LogFileNames.RECOVERY_POINTS, CheckpointText.encode(List.of()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOldMessageFormatIsRejected(int magic) {
        node.disk().overwrite(SEGMENT, Batches.oldMessage(0, magic));
        assertRejected("Topic t has records of message format 0 or 1", "copy the records to a new topic");
    }

    @Test
    void aCorruptMagicIsNoOldFormat() {
        byte[] batch = DataPath.batch(1);
        batch[RecordBatch.SIZE_UP_TO_MAGIC_BYTES - 1] = 0;
        node.disk().overwrite(SEGMENT, batch);
        assertTrue(tryStartAgain());
    }

    @Test
    void allObstaclesOfTheMetadataAreNamedTogether() {
        appendMetadata(ImageSnapshot.feature("metadata.version", (short) 99).value());
        appendMetadata(ZkMigrationStateRecord.builder().zkMigrationState((byte) 1).build());
        appendMetadata(TopicRecord.builder().name("__remote_log_metadata").topicId(new Uuid(7, 7)).build());
        appendMetadata(ConfigRecord.builder().resourceType(ConfigResource.TOPIC).resourceName("t")
                .name("remote.storage.enable").value("true").build());
        assertRejected("metadata.version=99", "The migration from ZooKeeper is not finished", "Kafka has tiered: t.");
    }

    @Test
    void aRecordOfANewerKafkaIsRejected() {
        appendMetadata(new byte[] {1, 99, 0, 0});
        assertRejected("is newer than", "requires a later release");
    }

    @ParameterizedTest
    @CsvSource({"-1, 7", "-1, v2:7", "-2, requested", "-2, v10:requested"})
    void aPrivateEntryWithAMissingOrUnknownVersionIsRejected(String broker, String value) {
        appendMetadata(ConfigRecord.builder().resourceType(ConfigResource.BROKER).resourceName(broker).name("key")
                .value(value).build());
        assertRejected("entry key of broker " + broker + " does not have format version 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {".seedlog_run", ".seedlog_epoch", "t-0/.seedlog_segments", "t-0/.seedlog_cut",
        "t-0/00000000000000000000.seedlog_damaged", "__cluster_metadata-0/.seedlog_repair",
        "__cluster_metadata-0/.seedlog_committed"})
    void aSidecarFileWithAnObsoleteNameIsRejected(String name) {
        node.disk().touch("/data/" + name);
        assertRejected("/data/" + name + " was written by an unreleased Seedlog build");
    }

    @ParameterizedTest
    @EnumSource
    void anIntactSidecarFileWithAnUnknownVersionIsRejected(SidecarFile sidecar) {
        String text = sidecar.fileName() + " 2\nbody\n";
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        write(sidecar, text + "crc32c %08x\n".formatted(crc.getValue()));
        assertRejected(sidecar.fileName() + " has format version 2");
    }

    /** A single node cannot start with any repair marker, because no other voter has the metadata. */
    @ParameterizedTest
    @EnumSource(names = "METADATA_REPAIR", mode = EnumSource.Mode.EXCLUDE)
    void aCorruptSidecarVersionDoesNotStopTheNode(SidecarFile sidecar) {
        write(sidecar, new String(sidecar.encodeText("7\n"), StandardCharsets.UTF_8).replace(" 1\n", " 3\n"));
        assertTrue(tryStartAgain());
    }

    private void write(SidecarFile sidecar, String text) {
        String path = switch (sidecar) {
            case DURABILITY, DIRECTORY_EPOCH -> "/data/";
            case INVENTORY -> "/data/t-0/";
            case COMMITTED_OFFSET, METADATA_REPAIR -> "/data/__cluster_metadata-0/";
        } + sidecar.fileName();
        if (!node.disk().isFile(path)) {
            node.disk().touch(path);
        }
        node.disk().overwrite(path, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aFinishedMigrationFromZooKeeperLoadsAndStaysInSnapshots() {
        appendMetadata(ZkMigrationStateRecord.builder().zkMigrationState((byte) 3).build());
        startAgain();
        MetadataImage again = ImageSnapshot.image(ImageSnapshot.records(cluster.metadata()), SupportedFeatures.CURRENT);
        assertEquals(3, again.features().zkMigrationState());
    }

    private void assertRejected(String... texts) {
        Map<String, String> before = filesIn("/data");
        assertFalse(tryStartAgain());
        String reason = node.exitReason();
        assertTrue(reason.startsWith("node 1 ") && Stream.of(texts).allMatch(reason::contains), reason);
        assertEquals(before, filesIn("/data"));
        node.retire();
    }

    private Map<String, String> filesIn(String directory) {
        Map<String, String> files = new TreeMap<>();
        for (String name : node.disk().names(directory, true)) {
            String path = directory + "/" + name;
            files.putAll(node.disk().isFile(path) ? Map.of(path, Arrays.toString(node.disk().content(path)))
                    : filesIn(path));
        }
        return files;
    }

    private void appendMetadata(WireMessage value) {
        MetadataRecord record = MetadataRecord.of(value);
        byte[] bytes = new byte[MetadataRecordCodec.sizeBytes(record)];
        MetadataRecordCodec.write(new WireWriter().wrap(new UnsafeBuffer(bytes), 0), record);
        appendMetadata(bytes);
    }

    private void appendMetadata(byte[] value) {
        byte[] log = node.disk().content(METADATA);
        BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(log), 0, log.length);
        while (cursor.position() < log.length) {
            assertEquals(BatchCursor.Step.BATCH, cursor.next());
        }
        BatchBuilder builder = new BatchBuilder(new Codecs(CodecInstances.fastest()))
                .begin(cursor.batch().nextOffset(), Compression.NONE)
                .leaderEpoch(cursor.batch().partitionLeaderEpoch());
        builder.append(cursor.batch().maxTimestamp(), null, BufferSlice.of(value));
        byte[] batch = builder.build().toByteArray();
        node.disk().overwrite(METADATA, ByteBuffer.allocate(log.length + batch.length).put(log).put(batch).array());
    }
}
