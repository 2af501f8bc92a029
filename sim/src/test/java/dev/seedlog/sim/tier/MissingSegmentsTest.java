package dev.seedlog.sim.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Broker 3 loses segments, repairs its log, and then leads. The topic is plain, compacted or tiered, and its log has
 * six segments. Aborted transactions end in, lie within and start in the segment at offset 20.
 */
class MissingSegmentsTest {

    private static final String FILLED = "log.corruption.filled";
    private static final String TRUNCATED = "replica.repair.truncated";
    private static final int RETRIED_OFFSET = 27;
    private static final int END = 55;
    /** Producer ids by the offset of the transaction's only batch, and by the offset of its abort marker. */
    private static final Map<Integer, Integer> BEGINS = new TreeMap<>(Map.of(5, 1, 22, 2, 25, 3));
    private static final Map<Integer, Integer> ABORTS = Map.of(21, 1, 23, 2, 52, 3);

    @AutoClose
    private final TieredTopic t = TieredTopic.cluster(3, "transaction.partition.verification.enable", "false",
            "log.cleaner.backoff.ms", "500", "replica.fetch.max.bytes", "300", "log.retention.check.interval.ms",
            "500");
    private final SimulatedNode broker = t.cluster.node(3);
    private String directory;

    private void write(String... settings) {
        t.create(new int[] {1, 2, 3}, Stream.concat(Stream.of("remote.storage.enable", "false",
                "local.retention.bytes", "-2", "internal.segment.bytes", "1020"), Stream.of(settings))
                .toArray(String[]::new));
        for (int offset = 0; offset < END; offset++) {
            if (ABORTS.containsKey(offset)) {
                t.endTransaction(ABORTS.get(offset), false);
            } else if (BEGINS.containsKey(offset)) {
                t.produce(batch().producer(BEGINS.get(offset), 0, 0).transactional());
            } else {
                t.produce(offset == RETRIED_OFFSET ? batch().producer(9, 0, 0) : batch());
            }
        }
        t.runFor(6_000);
        directory = broker.server().directoryOf(TieredTopic.PARTITION);
    }

    private Batches batch() {
        return Batches.at(t.nowMs()).keyed();
    }

    /** The later snapshots and indexes are lost too, so recovery rebuilds them without the missing batches. */
    private void lose(long... baseOffsets) {
        broker.stop();
        LongStream.of(baseOffsets)
                .forEach(offset -> broker.disk().lose(LogFileNames.file(directory, offset, LogFileNames.LOG)));
        names().filter(name -> LogFileNames.offsetOf(name) > baseOffsets[0] && !name.endsWith(LogFileNames.LOG))
                .forEach(name -> broker.disk().lose(directory + "/" + name));
    }

    private Stream<String> names() {
        return broker.disk().names(directory, false).stream();
    }

    private void startAndAwaitStaging() {
        broker.start();
        t.cluster.stepUntil("a segment is staged", () -> names().anyMatch(name -> name.endsWith(".log.tmp")));
    }

    private void elect() {
        t.cluster.awaitIsr(TieredTopic.NAME, 0, List.of(1, 2, 3));
        t.cluster.node(1).stop();
        t.cluster.node(2).stop();
        t.cluster.awaitLeader(TieredTopic.NAME, 0, 3);
        t.cluster.node(1).start();
        t.cluster.node(2).start();
        t.awaitLeading();
    }

    private void assertLeadsCorrectly() {
        elect();
        t.expectReadsFrom(0);
        assertEquals(END, t.fetch(broker, END - 1).lastStableOffset());
        BEGINS.forEach((offset, producerId) -> assertTrue(t.fetch(broker, offset).abortedTransactions().stream()
                .anyMatch(aborted -> aborted.firstOffset() == offset && aborted.producerId() == producerId),
                "the transaction at offset " + offset + " is aborted"));
        assertEquals(RETRIED_OFFSET, t.produce(TieredTopic.NAME, batch().producer(9, 0, 0)));
    }

    private void assertRepairedInPlace() {
        assertLeadsCorrectly();
        assertEquals(0, t.hits(TRUNCATED));
        assertEquals(0, t.quarantinedBatches(broker));
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "20, 1", "10 20, 1", "0 20 40, 3"})
    void onlyTheMissingSegmentsAreFetched(String baseOffsets, int holes) {
        write();
        lose(Stream.of(baseOffsets.split(" ")).mapToLong(Long::parseLong).toArray());
        broker.start();

        assertRepairedInPlace();
        assertEquals(holes, t.hits(FILLED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLeaderChangesDuringARepair(boolean hasFetchedAll) {
        write();
        lose(20, 30);
        startAndAwaitStaging();
        if (hasFetchedAll) {
            broker.stickDisk();
            t.runFor(500);
        }
        t.cluster.node(1).kill();
        t.cluster.awaitLeader(TieredTopic.NAME, 0, 2);
        t.runFor(500);
        broker.unstickDisk();
        t.cluster.node(1).start();

        assertRepairedInPlace();
    }

    /** The power fails a little later each time. {@code HoleRepairTest} crashes at every single disk operation. */
    @Test
    void thePowerFailsDuringARepair() {
        write();
        lose(20, 30);
        for (long delayMs = 1; !t.localSegments(broker).contains(20L); delayMs *= 2) {
            startAndAwaitStaging();
            t.runFor(delayMs);
            broker.powerCut();
        }
        // Until the broker has registered again, the ISR can still contain its previous process.
        broker.start().awaitServing();

        assertRepairedInPlace();
    }

    @Test
    void theUncompactedPartOfACompactedLogIsRepairedInPlace() {
        write("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000");
        lose(20);
        broker.start();

        assertRepairedInPlace();
    }

    @Test
    void aRangeThatTheLeaderHasCompactedIsRepairedByTruncation() {
        write("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000");
        lose(20);
        t.alter("min.compaction.lag.ms", "0").runFor(5_000);
        broker.start();
        elect();

        assertEquals(List.of(0L, 1L), List.of(t.hits(FILLED), t.hits(TRUNCATED)));
        t.expectReadsFrom(END - 2);
    }

    /** Only the producer snapshot at offset 20 knows the transaction that starts in the uploaded segments. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFirstLocalSegmentOfATieredLogIsRepairedInPlaceIfItsSnapshotRemains(boolean hasSnapshot) {
        write("remote.storage.enable", "true", "local.retention.bytes", "3000");
        t.awaitLocalStart(20);
        lose(20);
        if (!hasSnapshot) {
            broker.disk().lose(LogFileNames.file(directory, 20, LogFileNames.SNAPSHOT));
        }
        broker.start();

        assertLeadsCorrectly();
        assertEquals(hasSnapshot ? 1 : 0, t.hits(FILLED));
    }

    /** Recovery replays the log from the emptied segment on. No repair follows, because the hole is deleted. */
    @Test
    void aHoleThatTheLeaderHasOnlyInTheObjectStoreLeavesNoWrongProducerState() {
        write("remote.storage.enable", "true");
        broker.stop().disk().empty(LogFileNames.file(directory, 20, LogFileNames.LOG));
        t.alter("local.retention.bytes", "1000").awaitLocalStart(40);
        broker.start();

        assertLeadsCorrectly();
    }

    /** No snapshot shows that the transaction from offset 5 ended in the hole. */
    @Test
    void aHoleThatRetentionDeletesLeavesNoTransactionOpen() {
        write();
        lose(20);
        t.alter("retention.bytes", "2000");
        t.cluster.awaitUntil(() -> !t.localSegments(t.leader()).contains(20L));
        broker.start();
        elect();
        assertEquals(END, t.fetch(broker, END - 1).lastStableOffset());
        assertEquals(List.of(0L, 0L), List.of(t.hits(FILLED), t.hits(TRUNCATED)));
    }

    private SimulatedNode loseInAllReplicas(long baseOffset) {
        List<SimulatedNode> brokers = Stream.of(1, 2, 3).map(t.cluster::node).toList();
        brokers.forEach(SimulatedNode::stop);
        for (SimulatedNode each : brokers) {
            Stream.of(LogFileNames.LOG, LogFileNames.TXN_INDEX)
                    .map(suffix -> LogFileNames.file(directory, baseOffset, suffix))
                    .filter(each.disk()::isFile).forEach(each.disk()::lose);
        }
        t.cluster.allowDataLoss().allowUnavailable(TieredTopic.NAME);
        brokers.forEach(SimulatedNode::start);
        t.runFor(30_000);
        return t.cluster.leaderOf(TieredTopic.NAME, 0);
    }

    @Test
    void aTransactionThatEndedBeforeTheHoleStaysReadable() {
        write();
        assertEquals(5, t.fetch(loseInAllReplicas(40), 5).abortedTransactions().get(0).firstOffset());
    }

    @Test
    void aTransactionWhoseMarkerIsLostIsNotUploaded() {
        write();
        SimulatedNode leader = loseInAllReplicas(20);
        t.alter("remote.storage.enable", "true", "local.retention.bytes", "1000").runFor(30_000);
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), t.fetch(leader, 5).errorCode());
    }

    /** The transaction at offset 5 was aborted at offset 21. */
    @Test
    void aTransactionWhoseMarkerIsLostIsNotServedAsCommitted() {
        write();
        SimulatedNode leader = loseInAllReplicas(20);
        assertEquals(ErrorCode.NONE.code(), t.fetch(leader, 10).errorCode());
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(), t.fetch(leader, 5).errorCode());
    }

    /** Seed 14 with Kafka's Java consumer, which threw an exception although no record was corrupt. */
    @Test
    void theLastReplicaReturnsARetriableErrorUntilItHasRebuiltItsTransactionIndex() {
        write();
        SimulatedNode leader = t.leader();
        List<SimulatedNode> followers = Stream.of(1, 2, 3).map(t.cluster::node).filter(each -> each != leader).toList();
        followers.forEach(SimulatedNode::stop);
        leader.disk().media().rot(LogFileNames.file(directory, 20, LogFileNames.TXN_INDEX), 9, 1);

        assertEquals(ErrorCode.KAFKA_STORAGE_ERROR.code(), t.fetch(leader, 5).errorCode());
        t.cluster.awaitUntil(() -> t.fetch(leader, 5).errorCode() == ErrorCode.NONE.code());
        assertEquals(5, t.fetch(leader, 5).abortedTransactions().get(0).firstOffset());
    }
}
