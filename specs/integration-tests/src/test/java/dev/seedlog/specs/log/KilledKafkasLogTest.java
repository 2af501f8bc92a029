package dev.seedlog.specs.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.LogWorld;
import dev.seedlog.log.LogWorld.Read;
import dev.seedlog.log.MemoryDisk;
import dev.seedlog.log.PartitionLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The log directory of a killed Apache Kafka. Kafka and Seedlog recover the same records from copies of it. */
class KilledKafkasLogTest {

    private static final String CHECKPOINT = "recovery-point-offset-checkpoint";

    @TempDir
    private Path folder;

    /** The time at which Kafka was killed, taken from its files. */
    enum Moment {
        BEFORE_THE_FIRST_CHECKPOINT {
            @Override
            void leave(Path log, List<String> segments) {
                // There are no files except the log.
            }
        },
        AFTER_RETENTION {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                rename(log, segments.get(0), ".log", ".log.deleted");
                Files.delete(log.resolve(segments.get(1) + ".log"));
            }
        },
        AFTER_RETENTION_WITH_AN_OLD_CHECKPOINT {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                AFTER_RETENTION.leave(log, segments);
                checkpoint(log, 1);
            }
        },
        WITH_A_CHECKPOINT_OF_ANOTHER_LOG {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                checkpoint(log, 1_000_000);
            }
        },
        WHILE_IT_COMPACTED {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                joinFirstTwo(log, segments, ".log.cleaned");
            }
        },
        WHEN_A_COMPACTION_WAS_DECIDED {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                joinFirstTwo(log, segments, ".log.swap");
            }
        },
        WHILE_COMPACTED_SEGMENTS_WERE_REPLACED {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                joinFirstTwo(log, segments, ".log.swap");
                rename(log, segments.get(0), ".log", ".log.deleted");
                rename(log, segments.get(1), ".log", ".log.deleted");
            }
        },
        WITHIN_A_WRITE {
            @Override
            void leave(Path log, List<String> segments) throws IOException {
                Path last = log.resolve(segments.getLast() + ".log");
                byte[] bytes = Files.readAllBytes(last);
                Files.write(last, Arrays.copyOf(bytes, bytes.length - 10));
            }
        };

        /** Changes the partition's directory to its state at that moment. */
        abstract void leave(Path log, List<String> segments) throws IOException;

        private static void rename(Path log, String segment, String from, String to) throws IOException {
            Files.move(log.resolve(segment + from), log.resolve(segment + to));
        }

        /** Joins the first two segments, as a compaction does that removes no record. */
        private static void joinFirstTwo(Path log, List<String> segments, String ending) throws IOException {
            Path joined = log.resolve(segments.get(0) + ending);
            Files.copy(log.resolve(segments.get(0) + ".log"), joined);
            Files.write(joined, Files.readAllBytes(log.resolve(segments.get(1) + ".log")), StandardOpenOption.APPEND);
        }

        private static void checkpoint(Path log, long offset) throws IOException {
            new OffsetCheckpointFile(log.resolveSibling(CHECKPOINT).toFile(), new LogDirFailureChannel(1))
                    .write(Map.of(new org.apache.kafka.common.TopicPartition("orders", 0), offset));
        }
    }

    private static Properties config() {
        Properties config = new Properties();
        config.put("internal.segment.bytes", "4000");
        return config;
    }

    private static void write(Path partition) throws IOException {
        Files.createDirectories(partition);
        UnifiedLog log = KafkaFiles.open(partition, config(), true, 0);
        for (int i = 0; i < 200; i++) {
            SimpleRecord record = new SimpleRecord(1_000_000L + i, new byte[] {(byte) i}, new byte[100]);
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, record), i / 100);
        }
    }

    private static List<String> segments(Path partition) throws IOException {
        try (Stream<Path> files = Files.list(partition)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".log"))
                    .map(name -> name.replace(".log", "")).sorted().toList();
        }
    }

    /** The records that Kafka reads after its recovery. */
    private static List<Read> recoveredByKafka(Path directory) throws IOException {
        UnifiedLog log = KafkaFiles.open(directory.resolve("orders-0"), config(), false, recoveryPoint(directory));
        List<Read> found = new ArrayList<>();
        for (long offset = log.logStartOffset(); offset < log.logEndOffset();) {
            for (RecordBatch batch : log.read(offset, 10_000, FetchIsolation.LOG_END, true).records.batches()) {
                found.add(new Read(batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch(),
                        batch.maxTimestamp(), batch.checksum()));
                offset = batch.nextOffset();
            }
        }
        log.close();
        return found;
    }

    private static long recoveryPoint(Path directory) throws IOException {
        Path checkpoint = directory.resolve(CHECKPOINT);
        return Files.exists(checkpoint)
                ? new OffsetCheckpointFile(checkpoint.toFile(), new LogDirFailureChannel(1)).read().values().iterator()
                        .next()
                : 0;
    }

    @ParameterizedTest
    @EnumSource(Moment.class)
    void servesRecordsThatKafkaRecovers(Moment moment) throws IOException {
        Path log = folder.resolve("orders-0");
        write(log);
        List<String> segments = segments(log);
        assertTrue(segments.size() > 3);
        moment.leave(log, segments);
        MemoryDisk disk = new MemoryDisk();
        KafkaFiles.load(folder, disk);
        LogWorld world = LogWorld.on(disk);
        world.nowMs = System.currentTimeMillis();
        PartitionLog ours = world.start().load();
        assertNotNull(ours, () -> "not loaded: " + world.recovery.failure());
        assertEquals(recoveredByKafka(folder), LogWorld.readAll(ours, ours.logStartOffset(), 5_000));
    }
}
