package dev.seedlog.specs.quorum;

import static dev.seedlog.specs.quorum.MetadataLogs.raftMetric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.QuorumCalls;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.node.tool.ToolShard;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.DescribeQuorumResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.DynamicVoters;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotReader;
import org.apache.kafka.snapshot.RecordsSnapshotReader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seedlog starts on a directory that Kafka has formatted, and the other way around. */
class KafkaDirectoryTest {

    private static final String DATA = "/data";
    private static final String STATIC_VOTERS = "1@broker:9093";
    private static final String PARTITION = "__cluster_metadata-0";
    private static final String DIRECTORY_ID = "Zm9ybWF0dGVkLWJ5LWthZg";

    @TempDir
    private Path real;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).build();

    private final SimulatedNode node = cluster.node(1);

    private Formatter formatter() {
        return new Formatter().setPrintStream(new PrintStream(new ByteArrayOutputStream(), true,
                StandardCharsets.UTF_8)).setNodeId(1).setClusterId("cluster").addDirectory(real.toString())
                .setMetadataLogDirectory(real.toString()).setControllerListenerName("CONTROLLER");
    }

    /** Starts a node on a copy of the directory that Kafka has formatted. */
    private void startOnCopy(SimulatedNode target) {
        target.run((env, control) -> new ToolShard(() -> {
            copyIn(env.disk());
            control.stopped();
        })).start();
    }

    private void assertIsActiveWithDirectory(Uuid directoryId) {
        assertEquals(node, cluster.activeController());
        WireMessage request = QuorumCalls.describe().request((short) 2);
        DescribeQuorumResponse response =
                cluster.call(node.controllerAddress(), Api.DESCRIBE_QUORUM, 2, request, DescribeQuorumResponse::read);
        assertEquals(directoryId,
                response.topics().get(0).partitions().get(0).currentVoters().get(0).replicaDirectoryId());
    }

    @Test
    void aStaticVoterStartsOnAFormattedDirectory() throws Exception {
        formatter().run();
        node.config("controller.quorum.voters", STATIC_VOTERS);
        startOnCopy(node);
        assertIsActiveWithDirectory(Uuid.ZERO);
        assertEquals(MetadataVersion.LATEST, node.awaitServing().metadata().metadataVersion());
    }

    /** Kafka 4.4 has these records in the snapshot at offset 0, which is no committed state (KIP-1170). */
    @Test
    void theFirstLeaderAppendsTheRecordsThatKafkaHasFormatted() throws Exception {
        formatter().setReleaseVersion(org.apache.kafka.server.common.MetadataVersion.IBP_4_3_IV0)
                .setFeatureLevel("group.version", (short) 1).run();
        node.config("controller.quorum.voters", STATIC_VOTERS);
        startOnCopy(node);
        assertEquals(MetadataVersion.V4_3_IV0, node.awaitServing().metadata().metadataVersion());
        assertEquals(1, node.stop().start().awaitServing().metadata().features().level("group.version"));
        byte[] log = node.disk().content(DATA + "/" + PARTITION + "/00000000000000000000.log");
        assertTrue(new String(log, StandardCharsets.ISO_8859_1).contains("Bootstrap records"));
    }

    @Test
    void aDynamicVoterStartsOnAFormattedDirectory() throws Exception {
        formatter().setHasDynamicQuorum(true)
                .setInitialControllers(DynamicVoters.parse("1@broker:9093:" + DIRECTORY_ID)).run();
        node.config("controller.quorum.bootstrap.servers", "broker:9093");
        startOnCopy(node);
        assertIsActiveWithDirectory(Uuid.parse(DIRECTORY_ID));
    }

    @Test
    void theDefaultFeaturesOfKafkaAreServed() throws Exception {
        formatter().run();
        node.config("controller.quorum.voters", STATIC_VOTERS);
        startOnCopy(node);
        assertEquals(2, node.awaitServing().metadata().features().level("share.version"));
    }

    @Test
    void theFeaturesOfABrokersDirectoryAreThoseOfTheClusterThatItJoins() throws Exception {
        try (SimulatedCluster joined =
                ClusterDriver.simulated(2).feature("share.version", 0).controllers(1).brokers(1).build()) {
            joined.node(1).format().start();
            formatter().setNodeId(2).setClusterId(joined.clusterId()).run();
            startOnCopy(joined.node(2));
            assertEquals(0, joined.node(2).awaitServing().metadata().features().level("share.version"));
        }
    }

    @Test
    void aBrokerRejectsAFeatureInItsLogBeforeItChangesAFile() {
        try (SimulatedCluster two = ClusterDriver.simulated(3).roles("controller", "broker").start()) {
            SimulatedNode broker = two.node(2).stop();
            broker.run((env, control) -> new ToolShard(() -> {
                appendFeature(broker, env.disk(), "share.version");
                control.stopped();
            }));
            List<String> before = broker.disk().names(DATA, true);

            broker.start().awaitExit().retire();

            assertTrue(broker.exitReason().contains("share.version=3"), broker.exitReason());
            assertEquals(before, broker.disk().names(DATA, true));
        }
    }

    /** Appends a record with an unknown level of a feature to the metadata log of a stopped node. */
    private static void appendFeature(SimulatedNode target, Disk disk, String feature) {
        String path = DATA + "/" + PARTITION + "/00000000000000000000.log";
        byte[] log = target.disk().content(path);
        RecordBatch last = MemoryRecords.readableRecords(ByteBuffer.wrap(log)).lastBatch().orElseThrow();
        ApiMessageAndVersion record = new ApiMessageAndVersion(
                new FeatureLevelRecord().setName(feature).setFeatureLevel((short) 3), (short) 0);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer value = ByteBuffer.allocate(MetadataRecordSerde.INSTANCE.recordSize(record, cache));
        MetadataRecordSerde.INSTANCE.write(record, cache, new ByteBufferAccessor(value));
        MemoryRecords batch = MemoryRecords.withRecords(last.nextOffset(), Compression.NONE,
                last.partitionLeaderEpoch(), new SimpleRecord(value.array()));
        DiskFile file = disk.open(path, OpenMode.READ_WRITE);
        file.write(log.length, new BufferSlice[] {BufferSlice.of(Utils.toArray(batch.buffer()))}, 1);
        file.close();
    }

    @Test
    void kafkaReadsAFormattedDirectory() throws Exception {
        node.config("metadata.log.max.snapshot.interval.ms", "500").start().awaitServing();
        cluster.runFor(Duration.ofSeconds(1));
        copyOut("bootstrap.checkpoint", "bootstrap.checkpoint");
        assertEquals(MetadataVersion.LATEST.level(),
                BootstrapMetadata.fromDirectory(real).metadataVersion().featureLevel());

        copyOut(PARTITION + "/quorum-state", "quorum-state");
        ElectionState election = new FileQuorumStateStore(real.resolve("quorum-state").toFile())
                .readElectionState().orElseThrow();
        assertTrue(election.isLeader(1));
        assertEquals(raftMetric(node, "current-epoch"), election.epoch());

        List<String> voters = controls(SnapshotId.BOOTSTRAP);
        assertEquals(List.of("SNAPSHOT_HEADER", "KRAFT_VERSION", "KRAFT_VOTERS", "SNAPSHOT_FOOTER"), voters);
        SnapshotId latest = latestSnapshot();
        assertNotEquals(SnapshotId.BOOTSTRAP, latest);
        assertEquals(voters, controls(latest));
    }

    private SnapshotId latestSnapshot() {
        return node.disk().names(DATA + "/" + PARTITION, false).stream()
                .flatMap(name -> SnapshotId.parse(name.substring(name.lastIndexOf('/') + 1)).stream())
                .max(SnapshotId::compareTo).orElseThrow();
    }

    /** The control records of a snapshot, as Kafka reads them. It must be able to read all other records, too. */
    private List<String> controls(SnapshotId id) throws IOException {
        copyOut(PARTITION + "/" + id.fileName(), id.fileName());
        List<String> controls = new ArrayList<>();
        try (RecordsSnapshotReader<ApiMessageAndVersion> reader = RecordsSnapshotReader.of(
                FileRawSnapshotReader.open(real, new OffsetAndEpoch(id.endOffset(), id.epoch())),
                new MetadataRecordSerde(), BufferSupplier.NO_CACHING, 8 * 1024 * 1024, true, new LogContext())) {
            while (reader.hasNext()) {
                Batch<ApiMessageAndVersion> batch = reader.next();
                batch.controlRecords().forEach(record -> controls.add(record.type().name()));
            }
        }
        return controls;
    }

    private void copyOut(String from, String to) throws IOException {
        Files.write(real.resolve(to), node.disk().content(DATA + "/" + from));
    }

    private void copyIn(Disk disk) {
        try (Stream<Path> files = Files.walk(real)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String path = DATA + "/" + real.relativize(file).toString().replace('\\', '/');
                disk.createDirectories(path.substring(0, path.lastIndexOf('/')));
                DiskFile copy = disk.open(path, OpenMode.CREATE_NEW);
                copy.write(0, new BufferSlice[] {BufferSlice.of(Files.readAllBytes(file))}, 1);
                copy.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
