package dev.seedlog.replica.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.config.LogConfig;
import dev.seedlog.metadata.storage.DirectoryIds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two directories may have logs of the same name, of one topic or of several. */
class RecoveredLogsTest {

    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final Uuid EARLIER_TOPIC = new Uuid(1, 2);
    private static final Uuid HERE = new Uuid(2, 1);
    private static final Uuid THERE = new Uuid(2, 2);

    private final RecoveredLogs recovered = new RecoveredLogs();

    private PartitionLog found(Uuid directory, Uuid topic) {
        LogWorld world = LogWorld.on(new MemoryDisk()).start();
        PartitionLog log = world.directory.create(LogWorld.PARTITION, topic, LogConfig.DEFAULT, world);
        recovered.loaded(directory, log);
        return log;
    }

    private PartitionLog take(Uuid assigned) {
        return recovered.take(LogWorld.PARTITION, TOPIC, assigned, false);
    }

    @Test
    void prefersTheLogWithTheTopicId() {
        PartitionLog own = found(HERE, TOPIC);
        PartitionLog earlier = found(THERE, EARLIER_TOPIC);
        assertSame(own, take(THERE));
        assertEquals(List.of(earlier), recovered.takeOthers(LogWorld.PARTITION, TOPIC));
        assertEquals(List.of(), recovered.takeStrays());
    }

    @Test
    void prefersTheAssignedDirectoryAndKeepsTheOtherLog() {
        PartitionLog leftover = found(HERE, TOPIC);
        PartitionLog own = found(THERE, TOPIC);
        assertSame(own, take(THERE));
        assertEquals(List.of(), recovered.takeOthers(LogWorld.PARTITION, TOPIC));
        assertEquals(List.of(leftover), recovered.takeStrays());
    }

    /** Log creation failed in one directory, and the process died before it reported the second directory. */
    @Test
    void prefersTheMostCompleteLogOfAnUnassignedReplica() {
        found(HERE, TOPIC);
        PartitionLog shorter = foundWith(2, 1);
        PartitionLog longer = foundWith(3, 1);
        PartitionLog newer = foundWith(1, 2);
        assertSame(newer, take(DirectoryIds.UNASSIGNED));
        assertSame(longer, take(DirectoryIds.UNASSIGNED));
        assertSame(shorter, take(DirectoryIds.UNASSIGNED));
    }

    private PartitionLog foundWith(int records, int leaderEpoch) {
        PartitionLog log = found(THERE, TOPIC);
        LogWorld.append(log, Batches.at(1).records(records, 10), leaderEpoch);
        log.write();
        return log;
    }

    @Test
    void aLogWithoutATopicIdIsTheLastChoice() {
        PartitionLog unnamed = found(HERE, Uuid.ZERO);
        PartitionLog own = found(THERE, TOPIC);
        assertSame(own, take(HERE));
        assertSame(unnamed, take(HERE));
    }

    @Test
    void afterAFailedLoadOnlyTheAssignedDirectoryIsUsed() {
        PartitionLog log = found(HERE, TOPIC);
        recovered.failed(LogWorld.PARTITION);
        assertNull(take(THERE), "the log that failed to load may be the newer one");
        assertTrue(recovered.hasFailed(LogWorld.PARTITION));
        assertEquals(List.of(), recovered.takeStrays());
        assertSame(log, take(HERE));
    }

    @Test
    void aDuplicateEmptyLogIsNotUsedAfterItBecomesAStray() {
        PartitionLog kept = found(HERE, Uuid.ZERO);
        PartitionLog duplicate = found(THERE, Uuid.ZERO);
        assertEquals(List.of(duplicate), recovered.takeStrays());
        assertSame(kept, take(HERE));
        assertNull(take(THERE));
    }
}
