package dev.seedlog.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.LogDirectory;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.report.DirectoryReports;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas that are copied from the world's log directory to another one of the same shard. */
class DirectoryMovesTest {

    private static final String OTHER = "/other";
    private static final int MEGABYTE = 1024 * 1024;
    private static final int BATCH_BYTES = MEGABYTE / 8;

    private final MemoryDisk disk = new MemoryDisk();
    private final LogWorld world = LogWorld.on(disk);
    private LogDirectories directories;

    @BeforeEach
    void open() {
        world.start();
        disk.createDirectories(OTHER);
        LogDirectory other = new LogDirectory(world.env, OTHER, 10, world);
        other.open(new DirectoryIdentity("cluster", 1, new Uuid(8, 8)));
        world.turns(10);
        directories = new LogDirectories(List.of(world.directory, other));
    }

    private DirectoryMoves moves(String... namesAndValues) {
        List<ConfigEntry> entries = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            entries.add(new ConfigEntry(namesAndValues[i], namesAndValues[i + 1], "test"));
        }
        Config config = Config.of(entries);
        DirectoryMoves moves = new DirectoryMoves(directories, DirectoryReports.NONE, config, world.env.clock(),
                world.timers);
        moves.configure(config, 1);
        moves.supported(true);
        return moves;
    }

    /** A replica with this many megabytes of records. */
    private Replica replica(int partition, int megabytes) {
        TopicPartition name = new TopicPartition("orders", partition);
        PartitionLog log = world.directory.create(name, LogWorld.TOPIC_ID, LogConfig.DEFAULT, world);
        UnsafeBuffer batch = Batches.at(1_000).records(1, BATCH_BYTES);
        for (int i = 0; i < megabytes * MEGABYTE / BATCH_BYTES; i++) {
            LogWorld.append(log, batch, 1);
            world.turn();
        }
        Replica replica = new Replica(LogWorld.TOPIC_ID, "orders", partition, false);
        replica.opened(log);
        return replica;
    }

    private static void begin(DirectoryMoves moves, Replica... replicas) {
        for (Replica replica : replicas) {
            assertEquals(ErrorCode.NONE, moves.move(replica.log().partition(), replica, OTHER));
        }
    }

    private void turns(DirectoryMoves moves, int count) {
        for (int i = 0; i < count; i++) {
            world.turn();
            moves.endTurn();
        }
    }

    @Test
    void limitsConcurrentCopies() {
        for (int atOnce = 1; atOnce <= 2; atOnce++) {
            DirectoryMoves moves = moves("num.replica.alter.log.dirs.threads", "" + atOnce);
            Replica first = replica(2 * atOnce, 5);
            Replica second = replica(2 * atOnce + 1, 5);
            begin(moves, first, second);
            turns(moves, 3);
            assertTrue(moves.copyOf(first).sizeBytes() > MEGABYTE);
            assertEquals(atOnce == 2, moves.copyOf(second).sizeBytes() > 0);
            turns(moves, 20);
            assertEquals(second.log().sizeBytes(), moves.copyOf(second).sizeBytes());
        }
    }

    /** Without a topic id, the log would be quarantined at the next startup. */
    @Test
    void restoresTheTopicIdOfAFutureLogCreatedJustBeforeACrash() {
        PartitionLog nameless = directories.at(OTHER).create(new TopicPartition("orders", 7), Uuid.ZERO,
                LogConfig.DEFAULT, world);
        moves().resume(replica(7, 1), nameless);
        assertEquals(LogWorld.TOPIC_ID, nameless.topicId());
    }

    @Test
    void unusedThrottleQuotaAccumulates() {
        for (int savedSeconds = 1; savedSeconds <= 4; savedSeconds += 3) {
            DirectoryMoves moves = moves("alter.log.dirs.replication.quota.window.size.seconds", "1",
                    "alter.log.dirs.replication.quota.window.num", "" + savedSeconds,
                    "replica.alter.log.dirs.io.max.bytes.per.second", "" + MEGABYTE);
            Replica replica = replica(savedSeconds, 7);
            world.nowMs += 10_000;
            begin(moves, replica);
            turns(moves, 30);
            long copied = moves.copyOf(replica).sizeBytes();
            assertTrue(copied >= (long) savedSeconds * MEGABYTE && copied < (savedSeconds + 1L) * MEGABYTE,
                    copied + " bytes with " + savedSeconds + " s");
            world.nowMs += 1_000;
            turns(moves, 30);
            assertTrue(moves.copyOf(replica).sizeBytes() > copied);
        }
    }

    @Test
    void aReplicaThatCannotBeCopiedIsReportedAsFailed() {
        DirectoryMoves moves = moves();
        Replica replica = replica(0, 1);
        String file = replica.log().directory() + "/00000000000000000000.log";
        byte[] content = disk.content(file);
        content[BATCH_BYTES] ^= 1;
        disk.put(file, content);
        begin(moves, replica);
        turns(moves, 30);
        assertOneFailed(moves);
    }

    private static void assertOneFailed(DirectoryMoves moves) {
        MetricReport report = new MetricReport();
        moves.report(report);
        assertEquals(1, MetricNumbers.of(report).get("kafka.server:type=ReplicaAlterLogDirsManager,"
                + "name=FailedPartitionsCount,clientId=ReplicaAlterLogDirs"));
    }

    /** The checksum does not cover the base offset. Corruption raises an even offset and lowers an odd offset. */
    @Test
    void aCorruptBaseOffsetIsNotMistakenForACompactionGap() {
        for (int corrupted = 0; corrupted < 8; corrupted++) {
            Replica replica = replica(corrupted, 1);
            replica.log().updateConfig(LogConfig.DEFAULT.withCleanupPolicy(false, true));
            String file = replica.log().directory() + "/00000000000000000000.log";
            byte[] content = disk.content(file);
            content[content.length / 8 * corrupted + Long.BYTES - 1] ^= 1;
            disk.put(file, content);
            DirectoryMoves moves = moves();
            begin(moves, replica);
            turns(moves, 30);
            assertOneFailed(moves);
            assertTrue(moves.copyOf(replica).logEndOffset() <= corrupted);
        }
    }

    @Test
    void aBaseOffsetLoweredDuringTheMoveIsNotMistakenForAGap() {
        Replica replica = replica(0, 4);
        DirectoryMoves moves = moves();
        begin(moves, replica);
        turns(moves, 3);
        long copied = moves.copyOf(replica).logEndOffset();
        String file = replica.log().directory() + "/00000000000000000000.log";
        byte[] content = disk.content(file);
        content[(int) moves.copyOf(replica).sizeBytes() + Long.BYTES - 1] = 0;
        disk.put(file, content);
        turns(moves, 30);
        assertOneFailed(moves);
        assertEquals(copied, moves.copyOf(replica).logEndOffset());
    }

    /** Seed 20261226403861: the node failed, because no batch followed the end of the copy. */
    @Test
    void copiesACompactedLogThatEndsWithAGap() {
        for (int megabytes = 0; megabytes <= 1; megabytes++) {
            Replica replica = replica(megabytes, megabytes);
            PartitionLog log = replica.log();
            log.updateConfig(LogConfig.DEFAULT.withCleanupPolicy(false, true));
            log.allowGapsBelow(30);
            world.turns(3);
            UnsafeBuffer batch = Batches.at(1_000).offset(30, 1).records(1, 10);
            log.appendAsFollower(batch, 0, batch.capacity());
            world.turn();
            log.truncateTo(20);
            while (!log.isAppendable()) {
                world.nowMs++;
                world.turn();
            }
            DirectoryMoves moves = moves();
            begin(moves, replica);
            turns(moves, 30);
            assertEquals(20, moves.copyOf(replica).flushedEndOffset());
            long sizeBytes = log.sizeBytes();
            for (Uuid assigned : directories.onlineIds()) {
                replica.assignedTo(assigned);
                turns(moves, 30);
            }
            assertEquals(OTHER + "/" + log.partition(), log.directory());
            assertEquals(List.of(20L, sizeBytes), List.of(log.logEndOffset(), log.sizeBytes()));
        }
    }

    @Test
    void theRateOfCopiedBytesIsReported() {
        DirectoryMoves moves = moves();
        begin(moves, replica(0, 1));
        turns(moves, 30);
        MetricReport report = new MetricReport();
        moves.report(report);
        assertEquals(MEGABYTE / 10, MetricNumbers.of(report).get(
                "kafka.server:type=AlterLogDirsReplication.byte-rate"), MEGABYTE / 20);
    }
}
