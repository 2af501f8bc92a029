package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.tier.bucket.PartitionManifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code seedlog tier}, with the directory of a real cluster that is lost, and a new cluster. */
class TierCommandTest {

    private static final String RECORDS = "0 a\n1 b\n2 c\n3 d\n";

    @TempDir
    private static Path stores;
    private static Uuid id;
    private static ClusterDriver cluster;

    /** A copy of the lost cluster's location. Partition 0 of its topic has two segments, and partition 1 has none. */
    @TempDir
    private Path old;

    @BeforeAll
    static void start() {
        try (ClusterDriver lost = tieringTo("old")) {
            CommandRun.of(lost, "topic create orders -p 2 -c remote.storage.enable=true -c local.retention.ms=1"
                    + " -c min.insync.replicas=1 -c remote.log.copy.disable=false").succeeds();
            id = lost.metadata().topics().topic("orders").id();
            upload(lost, "a\nb\n", 2);
            upload(lost, "c\nd\n", 4);
        }
        cluster = tieringTo("new");
        // Otherwise a restore would print that it waits for this.
        cluster.awaitUntil("the cluster has its location", () -> Files.exists(stores.resolve("new/cluster")), () -> "");
    }

    private static ClusterDriver tieringTo(String folder) {
        return ClusterDriver.real().config("seedlog.remote.storage.url", stores.resolve(folder).toString())
                .config("remote.log.manager.task.interval.ms", "20")
                .config("remote.log.manager.task.retry.backoff.ms", "20")
                .config("remote.log.manager.task.retry.backoff.max.ms", "50").start();
    }

    private static void upload(ClusterDriver lost, String lines, int endOffset) {
        CommandRun.against(lost.bootstrapServers()).input(lines).run("produce orders -p 0").succeeds();
        String describe = "tier describe " + stores.resolve("old") + " orders --json";
        lost.awaitUntil("the upload", () -> CommandRun.of(lost, describe).out().contains("\"end\":" + endOffset),
                () -> CommandRun.of(lost, describe).out());
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @BeforeEach
    void copyLocation() throws IOException {
        copy(stores.resolve("old"), old);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> paths = Files.walk(from)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private CommandRun run(String line) {
        return CommandRun.of(cluster, line.replace("OLD", old.toString()));
    }

    private Path partition(int number) {
        return old.resolve("topics/orders-" + id + "/" + number);
    }

    private Path firstObject(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(partition(0))) {
            return files.filter(file -> file.toString().endsWith(suffix)).sorted().findFirst().orElseThrow();
        }
    }

    private String consume(String topic) {
        return run("consume " + topic + " --until end -f '%o %v\\n'").succeeds();
    }

    private static void assertHas(String pattern, String text) {
        assertTrue(text.matches("(?s).*" + pattern + ".*"), text);
    }

    @Test
    void aLocationIsDescribedAndVerifiedWithoutACluster() throws IOException {
        assertHas("\norders +" + id + " +tiered +2 +2 +\\d+ B +2\\S+Z\n",
                CommandRun.against("localhost:1").run("tier describe " + old).succeeds());
        Files.copy(firstObject(".log"), partition(0).resolve("00000000000000000004-6-0-0-0123456789abcdef.log"));
        Path file = Files.writeString(old.resolve("server.properties"), "seedlog.remote.storage.url=" + old);
        assertHas("\n0 +0 +4 +2 +\\d+ B +0 +2\\S+Z +1 +0\n1 +0 +0 +0 +0 B +0 +- +0 +0\n",
                run("tier describe " + file + " " + id).succeeds());
        assertHas("\"segments\":2,.*\"bad_objects\":\\[]", run("tier verify OLD --json").succeeds());
    }

    @Test
    void aBadObjectIsNamedWithItsOffsets() throws IOException {
        Path log = firstObject(".log");
        Files.write(log, new byte[(int) Files.size(log)]);
        run("tier verify OLD --quick").succeeds();
        assertHas("orders +0 +0-1 +file://" + log + " +it is corrupt",
                run("tier verify OLD orders").fails(ExitStatus.VIOLATION, "1 object is").out());
    }

    @Test
    void recordsThatExistButAreNotServedAreNamed() throws IOException {
        Files.copy(firstObject(".log"), partition(0).resolve("00000000000000000006-8-0-0-0123456789abcdef.log"));
        assertHas("orders +0 +6-7 +file://\\S+ +the manifest ends at offset 4",
                run("tier verify OLD --quick").fails(ExitStatus.VIOLATION, "are not served").out());
    }

    @Test
    void aStoreThatDoesNotMatchIsShownAndAdopted() throws IOException {
        Files.writeString(Files.createDirectories(stores.resolve("newer/stamps")).resolve("9-0123456789abcdef"), "");
        try (ClusterDriver restored = tieringTo("newer")) {
            restored.awaitUntil("the check fails", () -> CommandRun.of(restored, "status").out().contains("read-only"),
                    () -> CommandRun.of(restored, "status").out());
            assertHas("newer than the metadata", CommandRun.of(restored, "tier adopt").succeeds());
            CommandRun.of(restored, "status").fails(ExitStatus.VIOLATION, "unhealthy");

            CommandRun.of(restored, "tier adopt --execute").succeeds();
            assertHas("/newer +ok +0", CommandRun.of(restored, "status").succeeds());
        }
    }

    @Test
    void aRestoreShowsItsPlanAndThenContinuesAtTheSameOffsets() throws IOException {
        CommandRun plan = run("tier restore OLD orders -c retention.ms=1");
        assertHas("\n0 +0 +4 +2 .*copy.disable=false is omitted.*retention.ms=1 expires", plan.succeeds());
        assertFalse(run("topic list").succeeds().contains("orders"));
        run("tier restore OLD orders --execute").succeeds();
        CommandRun.against(cluster.bootstrapServers()).input("e\n").run("produce orders -p 0").succeeds();
        run("tier restore OLD orders --execute").succeeds();
        assertEquals(RECORDS + "4 e\n", consume("orders"));
        assertFalse(run("config get --topic orders").succeeds().contains("restored.offsets"));

        assertHas("\n0 +4 +file://" + partition(0),
                run("tier describe " + stores.resolve("new") + " orders").succeeds());
        Files.delete(firstObject(".index"));
        run("tier verify " + stores.resolve("new") + " orders --quick").fails(ExitStatus.VIOLATION, "1 object is");
    }

    @Test
    void anInterruptedRestoreIsCompletedAtItsOwnOffsets() {
        run("topic create half -p 1 -c remote.storage.enable=true -c seedlog.remote.restored.offsets=2").succeeds();
        assertHas("\n0 +0 +2 +1 ", run("tier restore OLD orders --as half --execute").succeeds());
        assertEquals("0 a\n1 b\n", consume("half"));
    }

    @Test
    void aTopicOfAnotherSourceIsLeftAlone() {
        run("topic create plain").succeeds();
        run("tier restore OLD orders --as plain --execute").fails(ExitStatus.FAILURE, "another name with --as");
        run("tier restore " + stores.resolve("old") + " orders --as other --execute").succeeds();
        run("tier restore OLD orders --as other --execute").fails(ExitStatus.FAILURE, "another name with --as");
    }

    @Test
    void aLostManifestIsNamedAndCanBeRebuilt() throws IOException {
        Files.delete(partition(1).resolve("manifest"));
        run("tier restore OLD orders").fails(ExitStatus.FAILURE, partition(1) + "/manifest: there is no such object");
        Files.writeString(partition(0).resolve("manifest"), "something else");
        run("tier restore OLD orders").fails(ExitStatus.FAILURE, partition(0) + "/manifest: it is corrupt");
        assertHas("bad manifest.*BAD MANIFESTS", run("tier describe OLD orders").succeeds());
        run("tier verify OLD").fails(ExitStatus.VIOLATION, "1 object is");
        run("tier restore OLD orders --as rebuilt --rebuild --execute").succeeds();
        assertEquals(RECORDS, consume("rebuilt"));
    }

    @Test
    void aSourceThatIsNewerTurnedOffOrDeletedIsRejected() throws IOException {
        Path file = partition(0).resolve("manifest");
        PartitionManifest manifest = PartitionManifest.decode(Files.readAllBytes(file));
        ByteBuffer newer = ByteBuffer.wrap(manifest.encode()).putShort(8, (short) 2);
        CRC32C checksum = new CRC32C();
        checksum.update(newer.array(), 8, newer.capacity() - 8);
        Files.write(file, newer.putInt(4, (int) checksum.getValue()).array());
        run("tier restore OLD orders --rebuild").fails(ExitStatus.FAILURE, file + ": the manifest has format 2");

        Files.write(file, new PartitionManifest(manifest.topic(), 0, 0, 9, true, 0, manifest.segments()).encode());
        run("tier restore OLD orders").fails(ExitStatus.FAILURE, file + ": tiered storage was turned off");
        assertHas("turned off", run("tier describe OLD").succeeds());

        Path marker = Files.createFile(Files.createDirectory(old.resolve("deleted")).resolve("orders-" + id));
        run("tier restore OLD orders").fails(ExitStatus.FAILURE, marker + ": topic 'orders' was deleted");
        assertHas(" deleted ", run("tier describe OLD").succeeds());
    }

    @Test
    void aWrongLocationOrTopicIsNamedAndNothingIsWritten() throws IOException {
        run("tier describe OLD/typo").fails(ExitStatus.FAILURE, "typo has no object 'cluster'");
        assertFalse(Files.exists(old.resolve("typo")));
        run("tier verify OLD order").fails(ExitStatus.FAILURE, "'orders'");
        assertFalse(run("tier describe s3://key:hunter2@bucket").fails(ExitStatus.USAGE, "without a user").err()
                .contains("hunter2"));
        run("tier restore OLD orders --into OLD").fails(ExitStatus.FAILURE, "is the source");
        run("tier restore OLD orders --into " + stores.resolve("old")).fails(ExitStatus.FAILURE, "belongs to cluster");
        copy(partition(0), old.resolve("topics/orders-" + new Uuid(7, 7) + "/0"));
        run("tier restore OLD orders").fails(ExitStatus.USAGE, "specify a topic id");
    }

    @Test
    void aSourceThatTheBrokersCannotReadFailsTheRestore() throws IOException {
        Files.delete(firstObject(".log"));
        CommandRun restore = run("tier restore OLD orders --as unreadable --execute --timeout 2s");
        assertTrue(restore.status() != ExitStatus.OK && restore.err().contains("must be able to read"), restore::err);
    }
}
