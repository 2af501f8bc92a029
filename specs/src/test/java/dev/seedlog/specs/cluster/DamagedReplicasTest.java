package dev.seedlog.specs.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.simworld.SimDisk;
import dev.seedlog.simworld.SimOptions;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas with damaged bytes repair themselves. The log has 20 batches of one record, five in each segment. */
class DamagedReplicasTest {

    private static final String LOG = "/data/orders-0";
    private static final String DAMAGED = "kafka.server:type=ReplicaManager,name=DamagedReplicaCount";
    private static final String VERIFIED = "kafka.log:type=LogScrubber,name=VerifiedBytesPerSec";
    private static final int BATCHES = 20;
    private static final int SEGMENT_BATCHES = 5;
    private static final int IN_LEADER_EPOCH = 15;
    private static final int IN_MAGIC = 16;
    private static final int IN_RECORD = 75;

    private final SimCluster cluster = new SimCluster(1, SimOptions.calm(), "broker", "broker", "broker", "controller")
            .with("log.flush.interval.messages", "1").with("log.flush.offset.checkpoint.interval.ms", "1000")
            .with("log.roll.ms", String.valueOf(SEGMENT_BATCHES - 1)).with("log.cleaner.enable", "false");
    private SimTopic topic;
    private byte[] original;
    private int batchBytes;

    private void start(String cleanupPolicy, int... brokers) {
        cluster.start().awaitReady();
        topic = new SimTopic(cluster, "orders", Map.of("min.insync.replicas", "2", "cleanup.policy", cleanupPolicy,
                "retention.ms", "-1"), brokers);
        topic.produceAll(1, BATCHES);
        cluster.world.runFor(6 * SimCluster.SECOND);
        original = records(1);
        batchBytes = original.length / BATCHES;
    }

    private void startScrubbing(int... brokers) {
        cluster.with("seedlog.scrub.pause.ms", "1000");
        start("delete", brokers);
    }

    private SimDisk disk(int broker) {
        return cluster.member(broker).machine().disk();
    }

    private static String file(long offset, String suffix) {
        return LogFileNames.file(LOG, offset - offset % SEGMENT_BATCHES, suffix);
    }

    private void flip(int broker, int offset, int positionInBatch) {
        disk(broker).corrupt(file(offset, LogFileNames.LOG), offset % SEGMENT_BATCHES * batchBytes + positionInBatch,
                0x10);
    }

    /** Damages a batch of a stopped broker so that its start reads it: in the last segment, or without an index. */
    private void flipForTheStart(int broker, int offset) {
        flip(broker, offset, IN_RECORD);
        if (offset < BATCHES - SEGMENT_BATCHES) {
            disk(broker).lose(file(offset, LogFileNames.INDEX));
        }
    }

    private void startAgain(int... brokers) {
        Arrays.stream(brokers).forEach(broker -> cluster.start(cluster.member(broker)));
        cluster.awaitReady();
    }

    private List<String> files(int broker, String suffix) {
        return disk(broker).names(LOG, false).stream().filter(name -> name.endsWith(suffix)).toList();
    }

    private long setAsideBytes(int broker) {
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
            cluster.awaitMetric("broker " + broker + " has the original bytes",
                    () -> Arrays.equals(original, records(broker)) && cluster.metric(broker, DAMAGED) == 0);
        }
        topic.awaitIsr(1, brokers);
        assertEquals(topic.acknowledged, topic.awaitAllRead(1));
    }

    private FetchResponse.PartitionData fetch(int broker, long offset) {
        return topic.fetch(broker, 13, offset, -1).responses().get(0).partitions().get(0);
    }

    /** The positions are in the base offset, the length, the leader epoch, the magic, the checksum and the record. */
    @ParameterizedTest
    @ValueSource(ints = {7, 11, IN_LEADER_EPOCH, IN_MAGIC, 18, IN_RECORD})
    void aLeaderResignsAndFetchesOnlyTheDamagedBatches(int positionInBatch) {
        startScrubbing(1, 2, 3);
        flip(1, 7, positionInBatch);

        topic.awaitLeader(2, 2);
        awaitRepaired(1, 2, 3);
        assertTrue(List.of(1L, 2L).contains(setAsideBytes(1) / batchBytes));
        assertEquals(List.of(), files(1, "seedlog_damaged"));
    }

    /** No later batch of the segment contradicts it, and a follower would wait for that epoch for ever. */
    @Test
    void aLeaderEpochFromTheFutureIsDamage() {
        startScrubbing(1, 2, 3);
        flip(1, 9, IN_LEADER_EPOCH);

        awaitRepaired(1, 2, 3);
    }

    @Test
    void aLeaderVerifiesWhatAFollowerRejects() {
        cluster.with("seedlog.scrub.bytes.per.second", "0");
        start("delete", 1, 2, 3);
        flip(1, 7, IN_RECORD);
        cluster.member(3).machine().kill();
        disk(3).loseDirectory(LOG);
        startAgain(3);

        awaitRepaired(1, 2, 3);
    }

    @Test
    void damageThatAReadMeetsIsRepaired() {
        start("delete", 1, 2, 3);
        flip(1, 7, IN_MAGIC);

        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR.code(), fetch(1, 8).errorCode());
        awaitRepaired(1, 2, 3);
    }

    @Test
    void damageThatAMoveMeetsIsRepaired() {
        cluster.withOfBrokers("log.dirs", "/data,/more");
        cluster.members.forEach(node -> node.machine().disk().provide("/more"));
        start("delete", 1, 2, 3);
        flip(3, 7, IN_RECORD);
        topic.moveTo(3, "/more");

        cluster.await("the log has moved", () -> disk(3).names("/more", true).contains("orders-0"));
    }

    /** All records have the same key, so compaction removes the damaged batch from the other replicas. */
    @Test
    void damageThatACompactionMeetsIsRepaired() {
        cluster.with("log.cleaner.enable", "true");
        start("compact", 1, 2, 3);
        flip(3, 7, IN_RECORD);

        cluster.awaitMetric("the damage is set aside", () -> setAsideBytes(3) > 0);
        topic.awaitIsr(1, 1, 2, 3).produceAll(1, 2 * SEGMENT_BATCHES);
        cluster.awaitMetric("compaction goes on", () -> records(3).length < 2 * SEGMENT_BATCHES * batchBytes);
    }

    /** The leader may still have records whose tombstones the follower has removed, so the logs are not mixed. */
    @Test
    void damageInTheCompactedPartFetchesTheWholeLog() {
        cluster.with("log.cleaner.enable", "true").with("seedlog.scrub.pause.ms", "1000");
        start("compact", 1, 2, 3);
        cluster.world.runFor(15 * SimCluster.SECOND);
        byte[] compacted = records(3);
        flip(3, 0, IN_MAGIC);

        cluster.awaitMetric("the log is fetched again", () -> Arrays.equals(compacted, records(3)));
        assertEquals(compacted.length, setAsideBytes(3));
    }

    @Test
    void writesDoNotWaitForAFollowerUnderRepair() {
        startScrubbing(1, 2, 3);
        flip(3, 7, IN_RECORD);
        cluster.await("the damage is found", () -> !files(3, "seedlog_damaged").isEmpty());
        disk(3).faults().stick();
        topic.awaitIsr(1, 1, 2).produceAll(1, 3);

        assertEquals(1, cluster.metric(3, DAMAGED));
    }

    @Test
    void damageThatAStartFindsIsFetchedAgain() {
        start("delete", 1, 2, 3);
        cluster.member(1).machine().kill();
        flipForTheStart(1, 7);
        startAgain(1);

        awaitRepaired(1, 2, 3);
        assertEquals(original.length - SEGMENT_BATCHES * batchBytes, setAsideBytes(1));
    }

    /** The hole is known from its marker at the second start, because the manifest of the segments has changed. */
    @Test
    void aLeaderWithAHoleSkipsNoRecords() {
        start("compact", 1, 2);
        cluster.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        disk(2).loseDirectory(LOG);
        cluster.member(1).machine().kill();
        disk(1).lose(file(5, LogFileNames.LOG));
        startAgain(1, 2);
        for (int start = 0; start < 2; start++) {
            cluster.await("broker 1 leads", () -> fetch(1, 10).records().sizeBytes() > 0);
            assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, 5).errorCode());
            cluster.world.runFor(3 * SimCluster.SECOND);
            cluster.member(1).machine().kill();
            startAgain(1);
        }
    }

    @Test
    void twoReplicasRepairEachOther() {
        startScrubbing(1, 2);
        flip(1, 6, IN_RECORD);
        flip(2, 8, IN_RECORD);

        awaitRepaired(1, 2);
    }

    /** Both would have to truncate, and each has the only readable copy of a record after its damage or before it. */
    @Test
    void aReplicaKeepsRecordsThatTheLeaderCannotSend() {
        start("delete", 1, 2);
        cluster.member(2).machine().kill();
        topic.awaitIsr(1, 1);
        flipForTheStart(2, 2);
        flip(1, 12, IN_RECORD);
        byte[] before = records(2);
        startAgain(2);

        cluster.awaitMetric("the leader finds its damage", () -> cluster.metric(1, DAMAGED) == 1);
        cluster.world.runFor(10 * SimCluster.SECOND);
        assertArrayEquals(before, records(2));
        assertEquals(List.of(1), topic.seenBy(1).isrNodes());
    }

    /** The power fails a little later each time, until a repair has ended before it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPowerCutDuringARepairHidesNoDamage(boolean truncates) {
        cluster.with("seedlog.scrub.pause.ms", "100");
        start("delete", 1, 2, 3);
        if (truncates) {
            cluster.member(3).machine().kill();
            flipForTheStart(3, 7);
            startAgain(3);
        } else {
            flip(3, 7, IN_RECORD);
        }
        cluster.await("the damage is found", () -> !files(3, "seedlog_damaged").isEmpty()
                || !files(3, "seedlog_unreplayed").isEmpty());
        for (long nanos = SimCluster.SECOND / 1_000; !Arrays.equals(original, records(3)); nanos *= 2) {
            cluster.world.runFor(nanos);
            cluster.member(3).machine().powerCut();
            startAgain(3);
            assertTrue(!topic.seenBy(1).isrNodes().contains(3) || Arrays.equals(original, records(3)));
        }
        awaitRepaired(1, 2, 3);
    }

    @Test
    void theOnlyReplicaServesTheRecordsAroundItsDamage() {
        startScrubbing(1);
        flip(1, 7, IN_RECORD);
        byte[] damaged = records(1);
        cluster.awaitMetric("the damage is found", () -> cluster.metric(1, DAMAGED) == 1);
        assertServesAroundOffset7();

        cluster.with("seedlog.scrub.bytes.per.second", "0").member(1).machine().kill();
        startAgain(1);
        topic.awaitLeader(1, 1);
        assertServesAroundOffset7();
        assertArrayEquals(damaged, records(1));

        flip(1, 7, IN_RECORD);
        awaitRepaired(1);
    }

    private void assertServesAroundOffset7() {
        assertEquals(2 * batchBytes, fetch(1, 5).records().sizeBytes());
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, 7).errorCode());
        assertEquals(2 * batchBytes, fetch(1, 8).records().sizeBytes());
    }

    /** The last batch of the log is among them: its offset is not used again. */
    @ParameterizedTest
    @ValueSource(ints = {7, BATCHES - 1})
    void theOnlyReplicaIsWholeOnceItsFileIsRestored(int offset) {
        start("delete", 1);
        cluster.member(1).machine().kill();
        flipForTheStart(1, offset);
        startAgain(1);
        topic.awaitLeader(1, 1).produceAll(1, 1);
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), fetch(1, offset).errorCode());
        assertEquals(BATCHES + 1, fetch(1, 0).highWatermark());

        cluster.member(1).machine().kill();
        flip(1, offset, IN_RECORD);
        startAgain(1);
        assertEquals(topic.acknowledged, topic.awaitAllRead(1));
        assertEquals(0, cluster.metric(1, DAMAGED));
        assertEquals(List.of(), files(1, "seedlog_unreplayed"));
    }

    @Test
    void deletingTheRecordsEndsDamageThatAllReplicasHave() {
        startScrubbing(1, 2);
        IntStream.of(1, 2).forEach(broker -> flip(broker, 7, IN_RECORD));
        cluster.awaitMetric("both find it", () -> cluster.metric(1, DAMAGED) + cluster.metric(2, DAMAGED) == 2);
        cluster.world.runFor(SimCluster.SECOND);
        topic.deleteRecordsBefore(topic.seenBy(1).leaderId(), 8);

        topic.awaitIsr(1, 1, 2);
        cluster.awaitMetric("none is left", () -> cluster.metric(1, DAMAGED) + cluster.metric(2, DAMAGED) == 0);
    }

    @Test
    void theScrubberKeepsItsRate() {
        cluster.with("seedlog.scrub.bytes.per.second", "100");
        startScrubbing(1);
        cluster.world.runFor(10 * SimCluster.SECOND);

        assertTrue(cluster.metric(1, VERIFIED) < original.length);
    }

    @Test
    void aPassVerifiesEachByteOnce() {
        cluster.with("seedlog.scrub.pause.ms", "20000");
        start("delete", 1);
        assertEquals(0, cluster.metric(1, VERIFIED));
        cluster.world.runFor(20 * SimCluster.SECOND);

        assertEquals(original.length, cluster.metric(1, VERIFIED));
    }
}
