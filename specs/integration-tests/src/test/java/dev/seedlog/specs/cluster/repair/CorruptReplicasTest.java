package dev.seedlog.specs.cluster.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.Batches;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas with corrupt bytes repair themselves. The log has 20 batches of one record, five in each segment. */
class CorruptReplicasTest {

    private static final String LOG = "/data/orders-0";
    private static final String CORRUPT = "kafka.server:type=ReplicaManager,name=CorruptReplicaCount";
    private static final String VERIFIED = "kafka.log:type=LogScrubber,name=VerifiedBytesPerSec";
    private static final String LIST_OFFSETS = "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=ListOffsets";
    private static final int BATCHES = 20;
    private static final int SEGMENT_BATCHES = 5;
    private static final int IN_LENGTH = 10;
    private static final int IN_LEADER_EPOCH = 15;
    private static final int IN_MAGIC = 16;
    private static final int IN_RECORD = 75;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1)
            .roles("broker", "broker", "broker", "controller")
            .config("log.flush.interval.messages", "1").config("log.flush.offset.checkpoint.interval.ms", "1000")
            .config("log.roll.ms", String.valueOf(SEGMENT_BATCHES - 1)).config("log.cleaner.enable", "false").build();

    private TopicClient topic;
    private byte[] original;
    private int batchBytes;

    private void start(String cleanupPolicy, int... brokers) {
        start(Map.of("cleanup.policy", cleanupPolicy), brokers);
    }

    private void start(Map<String, String> topicConfig, int... brokers) {
        cluster.start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(brokers)
                .configs(Map.of("min.insync.replicas", "2", "retention.ms", "-1")).configs(topicConfig));
        topic.produceAll(1, BATCHES);
        cluster.runFor(Duration.ofSeconds(6));
        original = records(1);
        batchBytes = original.length / BATCHES;
    }

    private void startScrubbing(int... brokers) {
        cluster.config("seedlog.scrub.pause.ms", "1000");
        start("delete", brokers);
    }

    private SimDisk disk(int broker) {
        return cluster.node(broker).disk();
    }

    private static String file(long offset, String suffix) {
        return LogFileNames.file(LOG, offset - offset % SEGMENT_BATCHES, suffix);
    }

    /** Flips a bit of a batch, and returns the action that restores it. */
    private Runnable flip(int broker, int offset, int positionInBatch) {
        return disk(broker).media().rot(file(offset, LogFileNames.LOG),
                offset % SEGMENT_BATCHES * batchBytes + positionInBatch,
                0x10);
    }

    /** Corrupts a batch of a stopped broker so that its start reads it: in the last segment, or without an index. */
    private Runnable flipForTheStart(int broker, int offset) {
        Runnable restore = flip(broker, offset, IN_RECORD);
        if (offset < BATCHES - SEGMENT_BATCHES) {
            disk(broker).lose(file(offset, LogFileNames.INDEX));
        }
        return restore;
    }

    private void startAgain(int... brokers) {
        Arrays.stream(brokers).forEach(broker -> cluster.node(broker).start());
        cluster.awaitServing();
    }

    private List<String> files(int broker, String suffix) {
        return disk(broker).names(LOG, false).stream().filter(name -> name.endsWith(suffix)).toList();
    }

    private long quarantinedBytes(int broker) {
        return files(broker, LogFileNames.STRAY).stream().mapToLong(name -> disk(broker).size(LOG + "/" + name)).sum();
    }

    /** The bytes of all segments. */
    private byte[] records(int broker) {
        byte[] all = new byte[0];
        for (String name : files(broker, LogFileNames.LOG)) {
            byte[] segment = disk(broker).content(LOG + "/" + name);
            all = Arrays.copyOf(all, all.length + segment.length);
            System.arraycopy(segment, 0, all, all.length - segment.length, segment.length);
        }
        return all;
    }

    private void awaitRepaired(Integer... brokers) {
        for (int broker : brokers) {
            cluster.awaitUntil("broker " + broker + " has the original bytes",
                    () -> Arrays.equals(original, records(broker)) && cluster.node(broker).metric(CORRUPT) == 0);
        }
        cluster.awaitIsr("orders", 0, List.of(brokers));
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
    }

    private FetchResponse.PartitionData fetch(int broker, long offset) {
        return topic.fetch(broker, 13, offset, -1).responses().get(0).partitions().get(0);
    }

    /** The positions are in the base offset, the length, the leader epoch, the magic, the checksum and the record. */
    @ParameterizedTest
    @ValueSource(ints = {7, 11, IN_LEADER_EPOCH, IN_MAGIC, 18, IN_RECORD})
    void aLeaderResignsAndFetchesOnlyTheCorruptBatches(int positionInBatch) {
        startScrubbing(1, 2, 3);
        flip(1, 7, positionInBatch);

        cluster.awaitLeader("orders", 0, 2);
        awaitRepaired(1, 2, 3);
        assertTrue(List.of(1L, 2L).contains(quarantinedBytes(1) / batchBytes));
        assertEquals(List.of(), files(1, "seedlog_corrupt"));
    }

    /** No later batch of the segment contradicts it, and a follower would wait for that epoch for ever. */
    @Test
    void aLeaderEpochFromTheFutureIsCorruption() {
        startScrubbing(1, 2, 3);
        flip(1, 9, IN_LEADER_EPOCH);

        awaitRepaired(1, 2, 3);
    }

    @Test
    void aLeaderVerifiesWhatAFollowerRejects() {
        cluster.config("seedlog.scrub.bytes.per.second", "0");
        start("delete", 1, 2, 3);
        flip(1, 7, IN_RECORD);
        cluster.node(3).kill();
        disk(3).loseDirectory(LOG);
        startAgain(3);

        awaitRepaired(1, 2, 3);
    }

    @Test
    void corruptionThatAReadMeetsIsRepaired() {
        start("delete", 1, 2, 3);
        flip(1, 7, IN_MAGIC);

        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR.code(), fetch(1, 8).errorCode());
        awaitRepaired(1, 2, 3);
    }

    @Test
    void corruptionThatAMoveMeetsIsRepaired() {
        cluster.brokers().forEach(broker -> broker.config("log.dirs", "/data,/more"));
        start("delete", 1, 2, 3);
        flip(3, 7, IN_RECORD);
        topic.moveTo(3, "/more");

        cluster.awaitUntil("the log has moved", () -> disk(3).names("/more", true).contains("orders-0"));
    }

    /** All records have the same key, so compaction removes the corrupt batch from the other replicas. */
    @Test
    void corruptionThatACompactionMeetsIsRepaired() {
        cluster.config("log.cleaner.enable", "true");
        start("compact", 1, 2, 3);
        flip(3, 7, IN_RECORD);

        cluster.awaitUntil("the corrupt data is quarantined", () -> quarantinedBytes(3) > 0);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        topic.produceAll(1, 2 * SEGMENT_BATCHES);
        cluster.awaitUntil("compaction goes on", () -> records(3).length < 2 * SEGMENT_BATCHES * batchBytes);
    }

    @Test
    void writesDoNotWaitForAFollowerUnderRepair() {
        startScrubbing(1, 2, 3);
        flip(3, 7, IN_RECORD);
        cluster.stepUntil("the corruption is found", () -> !files(3, "seedlog_corrupt").isEmpty());
        disk(3).faults().stick();
        cluster.awaitIsr("orders", 0, List.of(1, 2));
        topic.produceAll(1, 3);

        assertEquals(1, cluster.node(3).metric(CORRUPT));
    }

    @Test
    void corruptionThatAStartFindsIsFetchedAgain() {
        start("delete", 1, 2, 3);
        cluster.node(1).kill();
        flipForTheStart(1, 7);
        startAgain(1);

        awaitRepaired(1, 2, 3);
        assertEquals(original.length - SEGMENT_BATCHES * batchBytes, quarantinedBytes(1));
    }

    private enum TailFault {
        CUT_WITHIN_A_CHECKPOINTED_BATCH, ZEROED_FROM_A_CHECKPOINTED_BATCH, LOST_AFTER_A_CORRUPT_BATCH,
        CORRUPT_LAST_RECORD, CORRUPT_LAST_MAGIC, CORRUPT_LAST_LENGTH
    }

    /** The last segment has four batches, but the checkpoints know only two. The affected broker returns first. */
    @ParameterizedTest
    @EnumSource
    void aCorruptTailHidesNoRecordsAboveTheCheckpoints(TailFault fault) {
        start("delete", 1, 2, 3);
        topic.produceAll(1, 2);
        cluster.runFor(Duration.ofSeconds(6));
        topic.produceAll(1, 2);
        original = records(1);
        IntStream.of(1, 2, 3).forEach(broker -> cluster.node(broker).kill());
        cluster.runFor(Duration.ofSeconds(30));
        String last = file(BATCHES, LogFileNames.LOG);
        byte[] prefix = Arrays.copyOf(disk(1).content(last), IN_RECORD);
        switch (fault) {
            case CUT_WITHIN_A_CHECKPOINTED_BATCH -> disk(1).overwrite(last, prefix);
            case ZEROED_FROM_A_CHECKPOINTED_BATCH -> disk(1).overwrite(last, new byte[4 * batchBytes]);
            case LOST_AFTER_A_CORRUPT_BATCH -> {
                flip(1, BATCHES - 1, IN_RECORD);
                disk(1).lose(last);
            }
            case CORRUPT_LAST_RECORD -> flip(1, BATCHES + 3, IN_RECORD);
            case CORRUPT_LAST_MAGIC -> flip(1, BATCHES + 3, IN_MAGIC);
            case CORRUPT_LAST_LENGTH -> flip(1, BATCHES + 3, IN_LENGTH);
        }
        cluster.node(1).start();
        cluster.runFor(Duration.ofSeconds(30));
        startAgain(2, 3);

        awaitRepaired(1, 2, 3);
    }

    /** Seed 695521208822. Without any leader epoch, the replica truncated to its high watermark while in the ISR. */
    @ParameterizedTest
    @ValueSource(strings = {LOG + "/" + LogFileNames.LEADER_EPOCHS, "/data/" + LogFileNames.HIGH_WATERMARKS})
    void aCorruptTailBeforeAnEmptySegmentIsNotElectedWithoutItsCheckpoints(String lostCheckpoint) {
        start("delete", 1, 2, 3);
        IntStream.of(1, 2, 3).forEach(broker -> cluster.node(broker).kill());
        cluster.runFor(Duration.ofSeconds(30));
        flip(1, BATCHES - 1, IN_RECORD);
        disk(1).touch(file(BATCHES, LogFileNames.LOG));
        disk(1).lose(lostCheckpoint);
        cluster.node(1).start();
        cluster.runFor(Duration.ofSeconds(30));
        assertTrue(cluster.metadata().topics().partition(topic.id(), 0).isIncomplete(1));

        startAgain(2, 3);
        awaitRepaired(1, 2, 3);
    }

    /** Both lengths cut the batch short: within the header, and within the record. */
    @ParameterizedTest
    @ValueSource(ints = {IN_MAGIC, IN_RECORD})
    void aWriteThatAKillInterruptedDoesNotPreventAnElection(int writtenBytes) {
        start("delete", 1, 2, 3);
        IntStream.of(1, 2, 3).forEach(broker -> cluster.node(broker).kill());
        cluster.runFor(Duration.ofSeconds(30));
        String last = file(BATCHES - 1, LogFileNames.LOG);
        byte[] complete = disk(1).content(last);
        disk(1).overwrite(last, ByteBuffer.allocate(complete.length + writtenBytes).put(complete)
                .put(complete, 0, writtenBytes).putLong(complete.length, BATCHES).array());
        cluster.node(1).start();

        cluster.awaitLeader("orders", 0, 1);
        startAgain(2, 3);
        awaitRepaired(1, 2, 3);
    }

    /** Seed 928524884584. A torn write follows the only replica's corrupt last batch, and the log then grows. */
    @ParameterizedTest
    @ValueSource(ints = {IN_RECORD, IN_MAGIC})
    void theOnlyReplicaQuarantinesACorruptEndAndDoesNotReuseItsOffsets(int writtenBytes) {
        cluster.allowDataLoss();
        cluster.config("log.roll.ms", "3600000").config("log.flush.offset.checkpoint.interval.ms", "5000").start();
        topic = TopicClient.create(cluster, TopicSpec.named("orders").replicas(new int[] {1}).minInsyncReplicas(1));
        topic.produceAll(1, 1);
        cluster.runFor(Duration.ofSeconds(6));
        cluster.node(1).kill().config("log.flush.offset.checkpoint.interval.ms", "3600000");
        String segment = file(0, LogFileNames.LOG);
        byte[] batch = disk(1).content(segment);
        disk(1).overwrite(segment, ByteBuffer.allocate(batch.length + writtenBytes).put(batch)
                .put(batch, 0, writtenBytes).putLong(batch.length, 1).array());
        flip(1, 0, IN_RECORD);
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);
        assertTrue(quarantinedBytes(1) > batch.length);
        topic.produceAll(1, 3);

        cluster.node(1).kill();
        startAgain(1);
        assertEquals(List.of(1L, 2L, 3L), DataPath.baseOffsets(fetch(1, 1)));
        assertEquals(0, cluster.node(1).metric(CORRUPT));
    }

    /** The hole is known from its marker at the second start, because the inventory of the segments has changed. */
    @Test
    void aLeaderWithAHoleSkipsNoRecords() {
        cluster.allowDataLoss().allowUnavailable("orders");
        start("compact", 1, 2);
        cluster.node(2).kill();
        cluster.awaitIsr("orders", 0, List.of(1));
        disk(2).loseDirectory(LOG);
        cluster.node(1).kill();
        disk(1).lose(file(5, LogFileNames.LOG));
        startAgain(1, 2);
        for (int start = 0; start < 2; start++) {
            cluster.awaitUntil("broker 1 leads", () -> fetch(1, 10).records().sizeBytes() > 0);
            assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, 5).errorCode());
            cluster.runFor(Duration.ofSeconds(3));
            cluster.node(1).kill();
            startAgain(1);
        }
    }

    /** Seed 956251868191. The corruption starts at or just before the log end offset of the new leader. */
    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, true", "2, false"})
    void corruptUncommittedRecordsOfAnIdlePartitionAreTruncated(int committedBatches, boolean isSegmentLost) {
        start("delete", 1, 2);
        topic.produceAll(1, committedBatches);
        cluster.node(2).stop();
        original = records(2);
        for (int i = 0; i < 2 * SEGMENT_BATCHES; i++) {
            assertEquals(ErrorCode.NONE, topic.produce(1, (short) 1));
        }
        cluster.node(1).stop();
        if (isSegmentLost) {
            disk(1).lose(file(BATCHES, LogFileNames.LOG));
        } else {
            flip(1, BATCHES + committedBatches, IN_RECORD);
            disk(1).lose(file(BATCHES, LogFileNames.INDEX));
        }
        startAgain(2);
        cluster.awaitLeader("orders", 0, 2);

        startAgain(1);

        awaitRepaired(1, 2);
    }

    @Test
    void twoReplicasRepairEachOther() {
        startScrubbing(1, 2);
        flip(1, 6, IN_RECORD);
        flip(2, 8, IN_RECORD);

        awaitRepaired(1, 2);
    }

    /**
     * Both would have to truncate, and each has the only readable copy of a record before or after its corrupt range.
     */
    @Test
    void aReplicaKeepsRecordsThatTheLeaderCannotSend() {
        cluster.allowUnavailable("orders");
        start("delete", 1, 2);
        cluster.node(2).kill();
        cluster.awaitIsr("orders", 0, List.of(1));
        flipForTheStart(2, 2);
        flip(1, 12, IN_RECORD);
        byte[] before = records(2);
        startAgain(2);

        cluster.awaitUntil("the leader finds its damage", () -> cluster.node(1).metric(CORRUPT) == 1);
        cluster.runFor(Duration.ofSeconds(10));
        assertArrayEquals(before, records(2));
        assertEquals(List.of(1), topic.describe(1).isrNodes());
    }

    /**
     * The leader restarts without its high watermark, so an empty response of the throttled leader looks like the end
     * of its log.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaTruncatesOnlyAfterAThrottledLeaderHasSentAllRecords(boolean isLeaderCorrupt) {
        cluster.config("leader.replication.throttled.rate", "100");
        start(Map.of("leader.replication.throttled.replicas", "*"), 1, 2);
        cluster.node(2).stop().config("replica.fetch.max.bytes", "1");
        cluster.node(1).stop().disk().lose("/data/" + LogFileNames.HIGH_WATERMARKS);
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);
        flipForTheStart(2, 2);
        byte[] before = records(2);

        if (isLeaderCorrupt) {
            cluster.allowUnavailable("orders");
            flip(1, 17, IN_RECORD);
            startAgain(2);
            cluster.runFor(Duration.ofSeconds(60));
            assertArrayEquals(before, records(2));
        } else {
            startAgain(2);
            cluster.awaitUntil("broker 2 has truncated its log", () -> quarantinedBytes(2) > 0);
            assertEquals(2, cluster.node(1).metric(LIST_OFFSETS), "one lookup of the log end and start offsets");
            awaitRepaired(1, 2);
        }
    }

    /** The new leader's log ends below the corrupt replica's high watermark, and receives no more records. */
    @Test
    void aRepairEndsAfterAnUncleanElection() {
        cluster.allowDataLoss();
        start(Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "true"), 1, 2);
        cluster.node(2).stop();
        topic.produceAll(1, 3);
        cluster.node(1).stop();
        startAgain(2);
        cluster.awaitLeader("orders", 0, 2);
        flipForTheStart(1, 7);

        startAgain(1);

        cluster.awaitUntil("broker 1 has the leader's log", () -> Arrays.equals(original, records(1)));
        cluster.awaitIsr("orders", 0, List.of(1, 2));
    }

    /** The power fails a little later each time, until a repair has ended before it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPowerCutDuringARepairHidesNoCorruption(boolean truncates) {
        cluster.config("seedlog.scrub.pause.ms", "100");
        start("delete", 1, 2, 3);
        if (truncates) {
            cluster.node(3).kill();
            flipForTheStart(3, 7);
            startAgain(3);
        } else {
            flip(3, 7, IN_RECORD);
        }
        cluster.stepUntil("the corruption is found", () -> !files(3, "seedlog_corrupt").isEmpty()
                || !files(3, "seedlog_unreplayed").isEmpty());
        for (long millis = 1; !Arrays.equals(original, records(3)); millis *= 2) {
            cluster.runFor(Duration.ofMillis(millis));
            cluster.node(3).powerCut();
            startAgain(3);
            assertTrue(!topic.describe(1).isrNodes().contains(3) || Arrays.equals(original, records(3)));
        }
        awaitRepaired(1, 2, 3);
    }

    @Test
    void theOnlyReplicaServesTheRecordsAroundItsCorruption() {
        startScrubbing(1);
        Runnable restore = flip(1, 7, IN_RECORD);
        byte[] corrupted = records(1);
        cluster.awaitUntil("the corruption is found", () -> cluster.node(1).metric(CORRUPT) == 1);
        assertServesAroundOffset7();

        cluster.config("seedlog.scrub.bytes.per.second", "0").node(1).kill();
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);
        assertServesAroundOffset7();
        assertArrayEquals(corrupted, records(1));

        restore.run();
        awaitRepaired(1);
    }

    private void assertServesAroundOffset7() {
        assertEquals(2 * batchBytes, fetch(1, 5).records().sizeBytes());
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, 7).errorCode());
        assertEquals(2 * batchBytes, fetch(1, 8).records().sizeBytes());
    }

    /** The last batch stays in the log only after a clean shutdown, when the log's end is known. */
    @ParameterizedTest
    @CsvSource({"7, false", BATCHES - 1 + ", true"})
    void theOnlyReplicaIsIntactOnceItsFileIsRestored(int offset, boolean stopsCleanly) {
        start("delete", 1);
        if (stopsCleanly) {
            cluster.node(1).stop().disk().lose(file(offset, LogFileNames.INDEX));
        } else {
            cluster.node(1).kill();
        }
        Runnable restore = flipForTheStart(1, offset);
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);
        topic.produceAll(1, 1);
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, offset).errorCode());
        assertEquals(BATCHES + 1, fetch(1, 0).highWatermark());

        cluster.node(1).kill();
        restore.run();
        startAgain(1);
        assertEquals(topic.acknowledged(), topic.awaitAllRead());
        assertEquals(0, cluster.node(1).metric(CORRUPT));
        assertEquals(List.of(), files(1, "seedlog_unreplayed"));
    }

    /** Seed 770987. The corrupt batch is its producer's first, middle or last batch. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theRetryOfACorruptBatchIsRejectedUntilTheLogIsRepaired(int sequence) {
        start("delete", 1);
        IntStream.range(0, 3).forEach(each -> assertEquals(ErrorCode.NONE, produceIdempotently(5, each)));
        assertEquals(ErrorCode.NONE, produceIdempotently(6, 0));
        cluster.runFor(Duration.ofSeconds(3));
        cluster.node(1).kill();
        Runnable restore = flipForTheStart(1, BATCHES + sequence);
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);

        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, produceIdempotently(5, sequence));
        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, produceIdempotently(7, 0), "an unknown producer");
        assertEquals(ErrorCode.NONE, produceIdempotently(6, 0), "the retry of an intact batch");
        assertEquals(ErrorCode.NONE, produceIdempotently(6, 1), "a producer with a batch after the corruption");

        cluster.node(1).kill();
        restore.run();
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);
        assertEquals(ErrorCode.NONE, produceIdempotently(5, sequence));
        assertEquals(BATCHES + 5, fetch(1, 0).highWatermark());
    }

    private ErrorCode produceIdempotently(long producerId, int sequence) {
        var bytes = Batches.at(2_000).producer(producerId, 0, sequence).keyed().records(1, 20);
        return topic.produce(1, new BufferSlice(bytes, 0, bytes.capacity()));
    }

    /**
     * Without their checkpoint, the epochs are rebuilt from the batches, and a corrupt batch hides where its epoch
     * starts.
     */
    @Test
    void epochsThatWereRebuiltAroundCorruptionAreCorrectedDurably() {
        start("delete", 1);
        cluster.node(1).kill();
        startAgain(1);
        topic.produceAll(1, 2 * SEGMENT_BATCHES);
        cluster.runFor(Duration.ofSeconds(3));
        String epochs = LOG + "/" + LogFileNames.LEADER_EPOCHS;
        byte[] right = disk(1).content(epochs);
        cluster.node(1).kill();
        Runnable restore = flip(1, BATCHES, IN_RECORD);
        disk(1).lose(epochs);
        startAgain(1);
        cluster.runFor(Duration.ofSeconds(3));

        cluster.node(1).kill();
        restore.run();
        cluster.node(1).start();
        cluster.awaitUntil("the damage marker is gone", () -> files(1, "seedlog_unreplayed").isEmpty());

        assertEquals(new String(right, UTF_8), new String(disk(1).content(epochs), UTF_8));
    }

    /** Seed 128048842354. A record's value looks like a batch, and the header of its own batch is destroyed. */
    @Test
    void aNestedBatchWithAnotherLeaderEpochStaysInTheCorruptRangeAfterEveryRestart() {
        start("delete", 1);
        cluster.allowDataLoss().node(1).kill();
        byte[] intact = disk(1).content(file(7, LogFileNames.LOG));
        byte[] segment = intact.clone();
        Arrays.fill(segment, 2 * batchBytes, segment.length, (byte) 0);
        ByteBuffer.wrap(segment).put(3 * batchBytes, MutableRecordBatch.empty(8, 7).toByteArray());
        disk(1).overwrite(file(7, LogFileNames.LOG), segment);
        disk(1).lose(file(7, LogFileNames.INDEX));
        startAgain(1);
        cluster.runFor(Duration.ofSeconds(3));
        assertEquals(1, files(1, "seedlog_unreplayed").size());

        cluster.node(1).kill();
        startAgain(1);
        cluster.awaitLeader("orders", 0, 1);

        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, 8).errorCode());
        assertEquals(ErrorCode.NONE.code(), fetch(1, 10).errorCode());

        cluster.node(1).kill();
        disk(1).overwrite(file(7, LogFileNames.LOG), intact);
        startAgain(1);
        awaitRepaired(1);
    }

    @Test
    void deletingTheRecordsEndsCorruptionThatAllReplicasHave() {
        // The corrupt bytes stay in their segment, below the log start offset.
        cluster.allowUnavailable("orders");

        startScrubbing(1, 2);
        IntStream.of(1, 2).forEach(broker -> flip(broker, 7, IN_RECORD));
        cluster.awaitUntil("both find it",
                () -> cluster.node(1).metric(CORRUPT) + cluster.node(2).metric(CORRUPT) == 2);
        cluster.runFor(Duration.ofSeconds(1));
        cluster.allowDeleteRecords("orders");
        topic.deleteRecordsBefore(topic.describe(1).leaderId(), 8);

        cluster.awaitIsr("orders", 0, List.of(1, 2));
        cluster.awaitUntil("none is left",
                () -> cluster.node(1).metric(CORRUPT) + cluster.node(2).metric(CORRUPT) == 0);
    }

    /** The leader has deleted the corrupt batch and its leader epoch, which must not look like a divergence. */
    @Test
    void aFollowerKeepsItsLaterRecordsWhenTheLeaderHasDeletedTheCorruptEpoch() {
        start("delete", 1, 2, 3);
        cluster.node(1).stop();
        cluster.awaitLeader("orders", 0, 2);
        startAgain(1);
        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        topic.produceAll(2, SEGMENT_BATCHES);
        cluster.node(3).stop();
        cluster.allowDeleteRecords("orders");
        topic.deleteRecordsBefore(2, BATCHES);
        flipForTheStart(3, 7);

        startAgain(3);

        cluster.awaitIsr("orders", 0, List.of(1, 2, 3));
        assertEquals(List.of(), files(3, LogFileNames.STRAY), "a truncation would have quarantined the records");
    }

    @Test
    void theScrubberKeepsItsRate() {
        cluster.config("seedlog.scrub.bytes.per.second", "100");
        startScrubbing(1);
        cluster.runFor(Duration.ofSeconds(10));

        assertTrue(cluster.node(1).metric(VERIFIED) < original.length);
    }

    @Test
    void aPassVerifiesEachByteOnce() {
        cluster.config("seedlog.scrub.pause.ms", "20000");
        start("delete", 1);
        assertEquals(0, cluster.node(1).metric(VERIFIED));
        cluster.runFor(Duration.ofSeconds(20));

        long indexBytes = files(1, LogFileNames.TIME_INDEX).stream().mapToLong(name -> disk(1).size(LOG + "/" + name))
                .sum();
        assertEquals(original.length + indexBytes, cluster.node(1).metric(VERIFIED));
    }
}
