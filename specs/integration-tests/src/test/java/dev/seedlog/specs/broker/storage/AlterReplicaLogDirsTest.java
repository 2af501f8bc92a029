package dev.seedlog.specs.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.disk.DiskFaults;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import dev.seedlog.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import dev.seedlog.wire.message.AlterReplicaLogDirsResponse;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.DescribeLogDirsResponse;
import dev.seedlog.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas that move between the two log directories of a node. */
class AlterReplicaLogDirsTest extends SingleNodeTest {

    private static final String FIRST = "/data/first";
    private static final String SECOND = "/data/second";
    private static final int VERSION = 2;
    private static final int LIVES = 60;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("log.dirs", FIRST + "," + SECOND)
                .config("metadata.log.dir", FIRST)
                .config("seedlog.fsync.acks", "true")
                .config("log.roll.ms", "10");
    }

    private ErrorCode move(String topic, int partition, String directory) {
        AlterReplicaLogDirsResponse response = client.call(Api.ALTER_REPLICA_LOG_DIRS, VERSION,
                AlterReplicaLogDirsRequest.builder().dirs(List.of(AlterReplicaLogDir.builder().path(directory)
                        .topics(List.of(AlterReplicaLogDirTopic.builder().name(topic).partitions(List.of(partition))
                                .build()))
                        .build())).build(),
                AlterReplicaLogDirsResponse::read);
        return ErrorCode.forCode(response.results().get(0).partitions().get(0).errorCode());
    }

    /** The replica of partition 0 of a topic in each log directory. */
    private Map<String, DescribeLogDirsPartition> describe(String topic) {
        Map<String, DescribeLogDirsPartition> found = new TreeMap<>();
        client.call(Api.DESCRIBE_LOG_DIRS, 4, DescribeLogDirsRequest.builder().topics(null).build(),
                DescribeLogDirsResponse::read).results().forEach(result -> result.topics().forEach(each -> {
                    if (each.name().equals(topic)) {
                        found.put(result.logDir(), each.partitions().get(0));
                    }
                }));
        return found;
    }

    private String directoryOf(String topic) {
        return describe(topic).entrySet().stream().filter(entry -> !entry.getValue().isFutureKey()).findFirst()
                .orElseThrow().getKey();
    }

    private static String other(String directory) {
        return directory.equals(FIRST) ? SECOND : FIRST;
    }

    private void awaitMoved(String topic, String directory) {
        for (int tries = 0; tries < 600; tries++) {
            Map<String, DescribeLogDirsPartition> found = describe(topic);
            if (found.size() == 1 && found.containsKey(directory)) {
                return;
            }
            cluster.runFor(Duration.ofMillis(100));
        }
        throw new AssertionError(topic + " is not in " + directory + " within a minute: " + describe(topic));
    }

    /** The base offsets of all batches, once there are this many or a minute has passed. */
    private List<Long> read(String topic, long count) {
        List<Long> found = readAll(topic);
        for (int tries = 0; tries < 600 && found.size() < count; tries++) {
            cluster.runFor(Duration.ofMillis(100));
            found = readAll(topic);
        }
        return found;
    }

    private List<Long> readAll(String topic) {
        List<Long> all = new ArrayList<>();
        for (long next = 0;;) {
            List<Long> found = DataPath.baseOffsets(DataPath.fetch(client, topic, 0, next));
            if (found.isEmpty()) {
                return all;
            }
            all.addAll(found);
            next = found.getLast() + 1;
        }
    }

    @Test
    void aReplicaIsServedFromTheOtherDirectoryAfterTheMove() {
        createTopic("orders", 1, "message.timestamp.type", "LogAppendTime");
        for (int i = 0; i < 50; i++) {
            DataPath.produce(client, "orders", 0, DataPath.bytes(Batches.at(DataPath.NOW + i).producer(7, 0, i)
                    .records(1, 100)));
        }
        String from = directoryOf("orders");
        assertEquals(ErrorCode.NONE, move("orders", 0, other(from)));
        cluster.stepUntil("the controller is told",
                () -> node.metrics()
                        .get("kafka.server:type=AssignmentsManager,name=QueuedReplicaToDirAssignments") == 1);
        awaitMoved("orders", other(from));
        assertEquals(50, read("orders", 50).size());
        byte[] again = DataPath.bytes(Batches.at(DataPath.NOW + 49).producer(7, 0, 49).records(1, 100));
        assertEquals(49, DataPath.produce(client, "orders", 0, again).baseOffset(), "the retry is recognized");
        cluster.runFor(Duration.ofMillis(100));
        assertTrue(node.disk().names(from, true).stream().noneMatch("orders-0"::equals));
        restartWith();
        assertEquals(other(from), directoryOf("orders"));
        assertEquals(49, DataPath.produce(client, "orders", 0, again).baseOffset(), "the retry is recognized");
        assertEquals(50, read("orders", 50).size());
    }

    @Test
    void aThrottledMoveIsShownUntilItIsCancelled() {
        restartWith("replica.alter.log.dirs.io.max.bytes.per.second", "1000");
        createTopic("orders", 1);
        for (int i = 0; i < 40; i++) {
            DataPath.produce(client, "orders", 0, DataPath.bytes(Batches.at(DataPath.NOW).records(1, 10_000)));
        }
        String from = directoryOf("orders");
        assertEquals(ErrorCode.NONE, move("orders", 0, other(from)));
        cluster.runFor(Duration.ofSeconds(5));
        DescribeLogDirsPartition copy = describe("orders").get(other(from));
        assertTrue(copy.isFutureKey() && copy.offsetLag() > 20 && copy.offsetLag() < 40, copy.toString());
        assertEquals(copy.offsetLag(), node.metrics().get(
                "kafka.server:type=ReplicaAlterLogDirsManager,name=MaxLag,clientId=ReplicaAlterLogDirs"), 5);
        assertTrue(node.disk().names(other(from), true).stream().anyMatch(name -> name.matches(
                "orders-0\\.[0-9a-f]{32}-future")));
        assertEquals(ErrorCode.NONE, move("orders", 0, from));
        assertEquals(1, describe("orders").size());
        assertEquals(from, directoryOf("orders"));
    }

    /** The directory fails when the copy is loaded, so the copy cannot be renamed. */
    @Test
    void aReplicaSurvivesAHalfWrittenCopyInAFailedDirectory() {
        restartWith("replica.alter.log.dirs.io.max.bytes.per.second", "1000");
        move("orders", 0, FIRST);
        move("payments", 0, SECOND);
        createTopic("orders", 1);
        createTopic("payments", 1);
        for (int i = 0; i < 100; i++) {
            DataPath.produce(client, "payments", 0, DataPath.bytes(Batches.at(DataPath.NOW + 20 * i).records(1, 10)));
        }
        for (int i = 0; i < 40; i++) {
            DataPath.produce(client, "orders", 0, DataPath.bytes(Batches.at(DataPath.NOW).records(1, 10_000)));
        }
        assertEquals(ErrorCode.NONE, move("orders", 0, SECOND));
        cluster.runFor(Duration.ofSeconds(5));
        node.kill();
        String copy = node.disk().names(SECOND, true).stream().filter(name -> name.startsWith("orders-0")).findFirst()
                .orElseThrow();
        node.disk().lose(SECOND + "/" + copy + "/partition.metadata");
        String last = node.disk().names(SECOND + "/payments-0", true).stream().filter(name -> name.endsWith(".log"))
                .max(String::compareTo).orElseThrow();
        // The whole directory fails from the first read of that segment on.
        DiskFaults faults = node.disk().faults();
        faults.where(path -> path.endsWith("payments-0/" + last) || faults.failed() > 0 && path.startsWith(SECOND))
                .failReads(1_000);
        startAgain();
        createTopic("invoices", 1);
        assertEquals(40, read("orders", 40).size());
    }

    @Test
    void aFutureReplicaIsCreatedInTheRequestedDirectory() {
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, move("a", 0, SECOND));
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, move("b", 0, SECOND));
        createTopic("a", 1);
        createTopic("b", 1);
        assertEquals(List.of(SECOND, SECOND), List.of(directoryOf("a"), directoryOf("b")));
    }

    @Test
    void rejectsInvalidMoves() {
        createTopic("orders", 1);
        assertEquals(ErrorCode.LOG_DIR_NOT_FOUND, move("orders", 0, "/elsewhere"));
        assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, move("orders", 1, FIRST));
        assertEquals(ErrorCode.INVALID_TOPIC_EXCEPTION, move("x".repeat(249), 0, FIRST));
        createTopic("other", 1);
        node.disk().faults().where(path -> path.startsWith(SECOND)).failWrites(1_000);
        DataPath.produce(client, directoryOf("orders").equals(SECOND) ? "orders" : "other", 0, DataPath.batch(1));
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, move("orders", 0, SECOND));
    }

    /** After each power failure, every acknowledged record exists once, and the move continues. */
    @Tag("slow")
    @Test
    void noRecordIsLostOrDoubledByACrashDuringMoves() {
        createTopic("orders", 1);
        SeededRandom random = new SeededRandom(3);
        long acknowledged = 0;
        int moved = 0;
        String before = directoryOf("orders");
        for (int life = 0; life < LIVES; life++) {
            while (move("orders", 0, other(directoryOf("orders"))) != ErrorCode.NONE) {
                // The former files of the last move are not deleted yet.
                cluster.runFor(Duration.ofMillis(1));
            }
            for (int i = random.nextInt(4); i > 0; i--) {
                var response = DataPath.produce(client, "orders", 0, DataPath.bytes(
                        Batches.at(DataPath.NOW + acknowledged).producer(7, 0, (int) acknowledged).records(1, 100)));
                assertEquals(0, response.errorCode());
                assertEquals(acknowledged++, response.baseOffset());
            }
            // Short delays are likelier, because the swap comes early.
            cluster.runFor(Duration.ofNanos(random.nextInt(4_000_000 >> random.nextInt(6))));
            if (random.nextInt(2) == 0) {
                node.machine().killInWritingTurn();
            } else {
                node.machine().powerCutInWritingTurn();
            }
            node.awaitExit();
            startAgain();
            List<Long> found = read("orders", acknowledged);
            assertEquals(acknowledged, found.size(), "life " + life);
            for (int i = 0; i < found.size(); i++) {
                assertEquals(i, found.get(i));
            }
            String now = directoryOf("orders");
            moved += now.equals(before) ? 0 : 1;
            before = now;
        }
        assertTrue(moved > LIVES / 10 && moved < LIVES * 9 / 10, "moved " + moved + " times");
    }
}
