package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.GoldenFile;
import dev.seedlog.base.GoldenSamples;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.DirectoryHealth;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.log.file.SidecarFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each kind of shutdown or crash leaves the right durability marker in the log directory. */
class DurabilityMarkerTest extends RestartedDirectoryTest {

    private static final Uuid THIRD = new Uuid(1, 3);
    private static final String RUN = LogWorld.PATH + "/.seedlog_durability";

    @Test
    void aKillLosesNothingButAPowerCutMay() {
        world.start();
        register(FIRST, null, false);
        kill();
        assertTrue(hasAllData(FIRST));
        assertFalse(hasAllData(SECOND), "the marker has another registration");
        cutPower();
        assertFalse(hasAllData(FIRST));
    }

    @Test
    void withoutABootIdAKillCountsAsAPowerCut() {
        disk.bootIdKnown = false;
        world.start();
        register(FIRST, null, false);
        kill();
        assertFalse(hasAllData(FIRST));
    }

    @Test
    void flushedAcknowledgementsSurviveAPowerCut() {
        world.start();
        register(FIRST, null, true);
        cutPower();
        assertTrue(hasAllData(FIRST));
    }

    @Test
    void flushedAcknowledgementsDoNotCoverUnflushedRecordsOfEarlierRuns() {
        world.start();
        register(FIRST, null, false);
        kill();
        register(SECOND, FIRST, true);
        kill();
        assertTrue(hasAllData(SECOND));
        cutPower();
        assertFalse(hasAllData(SECOND));
    }

    @Test
    void aCleanShutdownMakesAllRecordsDurable() {
        world.start();
        register(FIRST, null, false);
        world.stop();
        world.start();
        assertTrue(world.directory.durability().hasAllDataSince(THIRD, 5), "the marker has the epoch");
        register(SECOND, THIRD, true);
        cutPower();
        assertTrue(hasAllData(SECOND));
        assertTrue(world.directory.durability().hasAllDataSince(THIRD, 5), "the registration may have failed");
    }

    @Test
    void aPowerCutWithoutWritesKeepsTheMarkerValid() {
        world.start();
        register(FIRST, null, false);
        world.stop();
        disk.cutPower(new SeededRandom(2));
        world.start();
        assertFalse(disk.exists(LogWorld.PATH + "/.kafka_cleanshutdown"));
        kill();
        assertTrue(world.directory.durability().hasAllDataSince(FIRST, 5));
        assertFalse(world.directory.durability().hasAllDataSince(SECOND, 6));
        cutPower();
        assertTrue(world.directory.durability().hasAllDataSince(FIRST, 5),
                "nothing was written since the registration");
    }

    @Test
    void aKillDuringRegistrationKeepsBothRegistrationsValid() {
        world.start();
        register(FIRST, null, false);
        kill();
        register(SECOND, FIRST, false);
        kill();
        assertTrue(hasAllData(FIRST) && hasAllData(SECOND));
        register(THIRD, SECOND, false);
        kill();
        assertFalse(hasAllData(FIRST), "the second registration replaced the first one");
        assertTrue(hasAllData(SECOND) && hasAllData(THIRD));
    }

    @Test
    void afterADataLossOnlyLaterRegistrationsAreTrusted() {
        world.start();
        register(FIRST, null, false);
        cutPower();
        register(SECOND, null, false);
        kill();
        assertFalse(hasAllData(FIRST));
        assertTrue(hasAllData(SECOND));
    }

    @Test
    void aFailedFlushIsADataLoss() {
        world.start();
        PartitionLog log = world.create();
        register(FIRST, null, false);
        LogWorld.append(log, Batches.at(1).records(1, 10), 0);
        world.turn();
        disk.failFlushes = true;
        log.requestFlush();
        world.turns(2);
        assertNotNull(world.offline);
        assertEquals(0, disk.content(RUN).length);
        kill();
        assertFalse(hasAllData(FIRST));
    }

    @Test
    void aFailedFlushOfAnOfflineDirectoryIsADataLoss() {
        world.start();
        register(FIRST, null, false);
        DirectoryHealth health = world.directory.health();
        health.goOffline("a write failed", null);
        assertTrue(disk.exists(RUN));
        health.wentOffline(new LogDirectoryOffline(LogWorld.PATH, "flushing",
                new DiskException(DiskException.Kind.FLUSH_FAILED, "x", "flushing",
                        null)));
        assertEquals(0, disk.content(RUN).length);
    }

    @Test
    void aDirectoryLeftOutOfARegistrationCanReturn() {
        world.start();
        assertFalse(world.directory.durability().mayReturn(false), "the directory was never registered");
        register(FIRST, null, false);
        kill();
        assertFalse(hasAllData(SECOND), "the second registration did not include this directory");
        assertTrue(world.directory.durability().mayReturn(true));
        register(THIRD, SECOND, false);
        kill();
        assertTrue(hasAllData(FIRST) && hasAllData(THIRD));
    }

    @Test
    void aDirectoryThatLostDataCannotRejoinWithIsrOrElrReplicas() {
        world.start();
        register(FIRST, null, false);
        cutPower();
        assertFalse(world.directory.durability().mayReturn(true));
        assertTrue(world.directory.durability().mayReturn(false));
    }

    @Test
    void aFailedWriteIsNoDataLoss() {
        world.start();
        PartitionLog log = world.create();
        register(FIRST, null, false);
        disk.operationsUntilFailure = 0;
        LogWorld.append(log, Batches.at(1).records(1, 10), 0);
        world.turn();
        assertNotNull(world.offline);
        kill();
        assertTrue(hasAllData(FIRST));
    }

    @Test
    void aReplacedDirectoryIsADataLoss() {
        world.start();
        register(FIRST, null, false);
        LogWorld other = LogWorld.on(new MemoryDisk()).start();
        assertFalse(other.directory.durability().hasAllDataSince(FIRST, 5));
    }

    @Test
    void anUnreadableMarkerIsADataLoss() {
        assertEquals(DurabilityRecord.NONE, DurabilityRecord.decode(RUN, new byte[0]));
        for (String body : List.of("", "boot.id=boot 0\nincarnation.ids=?!\nstopped.at.broker.epoch=1\n",
                "boot.id=boot 0\nincarnation.ids=\nstopped.at.broker.epoch=x\n")) {
            byte[] bytes = SidecarFile.DURABILITY.encodeText(body);
            assertEquals(DurabilityRecord.NONE, DurabilityRecord.decode(RUN, bytes), body);
        }
    }

    @Test
    void theMarkerMatchesItsGoldenFile() {
        var record = new DurabilityRecord("a-1", true, 7, List.of(SECOND), List.of(FIRST, SECOND));
        assertEquals(record,
                DurabilityRecord.decode(RUN, GoldenFile.assertMatches("sidecar-durability-v1.txt", record.encode())));
        GoldenSamples.assertUseEveryField(record);
    }

    @Test
    void theMarkerKeepsTheLatestProcessesUpToItsLimit() {
        DurabilityRecord record = new DurabilityRecord("a-1", true, 7, List.of(FIRST, SECOND));
        assertEquals(record, DurabilityRecord.decode(RUN, record.encode()));
        List<Uuid> many = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            many.add(new Uuid(9, i));
        }
        DurabilityRecord full = new DurabilityRecord("", false, NO_EPOCH, many);
        assertFalse(full.hasAllDataSince(new Uuid(9, 49), NO_EPOCH));
        assertTrue(full.hasAllDataSince(new Uuid(9, 50), NO_EPOCH) && full.hasAllDataSince(new Uuid(9, 149), NO_EPOCH));
    }
}
