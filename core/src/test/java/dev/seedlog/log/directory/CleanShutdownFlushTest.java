package dev.seedlog.log.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.log.Batches;
import dev.seedlog.log.LogWorld;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.recovery.LogRecovery;
import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A clean shutdown flushes only files with new records, so that a node with thousands of partitions stops fast. */
class CleanShutdownFlushTest {

    private final MemoryDisk disk = new MemoryDisk();
    private LogWorld world = process();

    @Test
    void skipsLogsWithoutRecords() {
        int ofNone = flushesOfAStop();
        world = process();
        for (int i = 0; i < 1_000; i++) {
            PartitionLog log = world.directory.create(new TopicPartition("many", i), LogWorld.TOPIC_ID, world.config,
                    world);
            log.beginEpoch(3);
        }
        assertEquals(ofNone, flushesOfAStop());
        disk.cutPower(new SeededRandom(1));
        world = process();
        for (TopicPartition partition : world.directory.partitions()) {
            assertEquals(0, loaded(partition).logEndOffset());
        }
    }

    @Test
    void theFirstFlushedRecordsAfterACleanShutdownSurviveAPowerCut() {
        for (int seed = 0; seed < 20; seed++) {
            TopicPartition partition = new TopicPartition("later", seed);
            world.directory.create(partition, LogWorld.TOPIC_ID, world.config, world);
            world.stop();
            world = process();
            PartitionLog log = loaded(partition);
            LogWorld.append(log, Batches.at(world.nowMs).records(3, 10), 0);
            log.write();
            log.requestFlush();
            world.turns(5);
            assertEquals(3, log.flushedEndOffset());
            disk.cutPower(new SeededRandom(seed));
            world = process();
            assertEquals(3, loaded(partition).logEndOffset(), "seed " + seed);
            world.directory.partitions().forEach(this::loaded);
        }
    }

    @Test
    void flushesEachFileOnce() {
        PartitionLog log = world.create();
        log.beginEpoch(0);
        LogWorld.append(log, Batches.at(world.nowMs).records(3, 10), 0);
        log.write();
        List<String> flushed = flushedInPartition();
        List<String> files = flushed.stream().filter(path -> !path.equals(log.directory())).toList();
        assertEquals(new LinkedHashSet<>(files).size(), files.size(), flushed.toString());
        assertEquals(List.of(), files.stream().filter(path -> path.endsWith(".index")).toList(), "it is empty");
        disk.cutPower(new SeededRandom(2));
        world = process();
        assertEquals(3, loaded(LogWorld.PARTITION).logEndOffset());
    }

    @Test
    void skipsLogsWithoutNewRecords() {
        PartitionLog log = world.create();
        log.beginEpoch(0);
        LogWorld.append(log, Batches.at(world.nowMs).records(3, 10), 0);
        log.write();
        world.stop();
        for (int epoch = 1; epoch < 4; epoch++) {
            world = process();
            loaded(LogWorld.PARTITION).beginEpoch(epoch);
            assertEquals(List.of(), flushedInPartition());
        }
    }

    /** A process that can keep all files open. */
    private LogWorld process() {
        LogWorld started = LogWorld.on(disk);
        started.maxOpenFiles = Integer.MAX_VALUE;
        return started.start();
    }

    private PartitionLog loaded(TopicPartition partition) {
        LogRecovery recovery = world.directory.recover(partition, world.config, world, () -> {});
        while (recovery.advance() != LogRecovery.State.READY) {
            disk.complete();
        }
        world.directory.add(recovery.loaded());
        return recovery.loaded();
    }

    private int flushesOfAStop() {
        disk.flushed.clear();
        world.stop();
        return disk.flushed.size();
    }

    private List<String> flushedInPartition() {
        flushesOfAStop();
        return disk.flushed.stream().filter(path -> path.startsWith(LogWorld.PATH + "/" + LogWorld.PARTITION)).toList();
    }
}
