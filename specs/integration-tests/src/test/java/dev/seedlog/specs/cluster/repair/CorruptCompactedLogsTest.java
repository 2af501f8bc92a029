package dev.seedlog.specs.cluster.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.PlacementCalls;
import dev.seedlog.env.event.RepairEvent.FoundCorruption;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.node.tool.DiscardCorruptProgram;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.cluster.ReplicaFiles;
import dev.seedlog.specs.cluster.TopicClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.CompactedField;
import dev.seedlog.wire.extension.GapsField;
import dev.seedlog.wire.frame.Dialect;
import dev.seedlog.wire.message.AlterPartitionReassignmentsResponse;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Corrupt replicas of a compacted log repair each other, or stay writable until an operator discards the records. Each
 * batch has one record, all values have one size, and a segment has five batches.
 */
class CorruptCompactedLogsTest {

    private static final String CORRUPT = "kafka.server:type=ReplicaManager,name=CorruptReplicaCount";
    private static final String VERIFIED = "kafka.log:type=LogScrubber,name=VerifiedBytesPerSec";
    private static final String OFFSETS = "__consumer_offsets";
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final int IN_BASE_OFFSET = 0;
    private static final int IN_CHECKSUM = 18;
    private static final int IN_RECORD = 70;

    @AutoClose
    private final SimulatedCluster cluster = ClusterDriver.simulated(1)
            .roles("broker", "broker", "broker", "controller")
            .config("log.flush.interval.messages", "1").config("log.flush.offset.checkpoint.interval.ms", "1000")
            .config("log.roll.ms", "4").config("log.cleaner.backoff.ms", "500").config("min.insync.replicas", "2")
            .config("log.cleaner.min.cleanable.ratio", "0.01").config("log.cleaner.delete.retention.ms", "1000")
            .config("offsets.topic.num.partitions", "1").config("offsets.topic.replication.factor", "3")
            .config("seedlog.scrub.pause.ms", "1000").build();
    @AutoClose
    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private final Set<String> liveKeys = new TreeSet<>();
    private TopicClient topic;
    private int records;

    private void start(String cleanupPolicy, List<Integer> compactingBrokers) {
        ALL.forEach(id -> cluster.node(id).config("log.cleaner.enable", "" + compactingBrokers.contains(id)));
        cluster.start();
        topic = TopicClient.create(cluster, TopicSpec.named("prices").replicas(1, 2, 3)
                .configs(Map.of("cleanup.policy", cleanupPolicy, "retention.ms", "-1")));
    }

    private int leader() {
        return cluster.leaderOf("prices", 0).id();
    }

    private void write(String key, @Nullable BufferSlice value) {
        BatchBuilder batch = new BatchBuilder(codecs).begin(0, Compression.NONE);
        batch.append(1_000 + records++, BufferSlice.of(key.getBytes(UTF_8)), value);
        assertEquals(ErrorCode.NONE, topic.produce(leader(), batch.build()));
    }

    private void put(String key) {
        write(key, BufferSlice.of(new byte[20]));
        liveKeys.add(key);
    }

    private void delete(String key) {
        write(key, null);
        liveKeys.remove(key);
    }

    /** The key of the record at an offset, unless the test has chosen one. */
    private static String keyOf(int offset) {
        return "k" + (100 + offset);
    }

    /** Writes new keys up to an offset. */
    private void fillTo(int endOffset) {
        IntStream.range(records, endOffset).forEach(offset -> put(keyOf(offset)));
    }

    private void letCleanersRun() {
        cluster.runFor(Duration.ofSeconds(6));
    }

    private ReplicaFiles replica(int broker) {
        return replica(broker, "prices");
    }

    private ReplicaFiles replica(int broker, String name) {
        return new ReplicaFiles(cluster.node(broker).disk(), "/data/" + name + "-0");
    }

    private void awaitIntact(String name) {
        cluster.awaitUntil("all replicas are whole", () -> ALL.stream()
                .allMatch(id -> replica(id, name).isWhole() && cluster.node(id).metric(CORRUPT) == 0));
        cluster.awaitIsr(name, 0, ALL);
        cluster.runFor(Duration.ofSeconds(1));
    }

    private void assertHealed() {
        awaitIntact("prices");
        put("last");
        ALL.forEach(id -> assertEquals(liveKeys, replica(id).liveKeys(), "the keys of broker " + id));
    }

    /** The positions are in the base offset, the length, the leader epoch, the magic, the checksum and the record. */
    @ParameterizedTest
    @ValueSource(ints = {IN_BASE_OFFSET, 11, 15, 16, IN_CHECKSUM, IN_RECORD})
    void threeCorruptReplicasRepairEachOther(int positionInBatch) {
        start("compact", ALL);
        fillTo(30);
        letCleanersRun();
        ALL.forEach(id -> replica(id).flip(5 * id + 2, positionInBatch));

        assertHealed();
        ALL.forEach(id -> assertTrue(replica(id).quarantinedBytes() <= 2L * replica(id).batchBytes(1)));
    }

    /** Otherwise the key is back when that replica leads. */
    @Test
    void aTombstoneDoesNotExpireWhileAReplicaIsMissingIt() {
        start("compact", ALL);
        fillTo(10);
        cluster.node(3).stop();
        delete(keyOf(2));
        for (int endOffset : List.of(20, 30, 40)) {
            fillTo(endOffset);
            letCleanersRun();
        }
        cluster.node(3).start().awaitServing();
        assertHealed();

        fillTo(50);
        letCleanersRun();
        assertFalse(cluster.node(1).server().log(new TopicPartition("prices", 0)).records().containsKey(10L));
    }

    /** A new replica could copy the key from broker 1, and continue from a broker that has removed its tombstone. */
    @Test
    void aTombstoneDoesNotExpireUntilEveryReplicaHasCompacted() {
        start("compact", List.of(2, 3));
        fillTo(10);
        delete(keyOf(2));
        compactThreeTimes();
        ALL.forEach(id -> assertTrue(replica(id).offsets().contains(10L)));

        cluster.node(1).config("log.cleaner.enable", "true").restart();
        cluster.awaitIsr("prices", 0, ALL);
        compactThreeTimes();
        ALL.forEach(id -> assertFalse(replica(id).offsets().contains(10L)));
        assertHealed();
    }

    @Test
    void aLogThatIsOlderThanAnExpiredTombstoneIsFetchedAgain() {
        start("compact", ALL);
        fillTo(10);
        cluster.node(3).stop();
        Runnable restore = cluster.node(3).disk().backUp("/data");
        cluster.node(3).start().awaitServing();
        cluster.awaitIsr("prices", 0, ALL);
        delete(keyOf(2));
        compactThreeTimes();
        assertFalse(replica(1).offsets().contains(10L), "the tombstone has expired");

        cluster.node(3).stop();
        restore.run();
        cluster.node(3).start().awaitServing();

        assertHealed();
    }

    @Test
    void aRestoredLogCatchesUpIfNoTombstoneHasExpired() {
        start("compact", ALL);
        fillTo(10);
        cluster.node(3).stop();
        Runnable restore = cluster.node(3).disk().backUp("/data");
        cluster.node(3).start().awaitServing();
        cluster.awaitIsr("prices", 0, ALL);
        compactThreeTimes();

        cluster.node(3).stop();
        restore.run();
        cluster.node(3).start().awaitServing();

        assertHealed();
        assertEquals(0, cluster.world().probes().count("replica.repair.truncated"));
    }

    /** Neither a new leader nor continuous compaction makes the new replica start again. */
    @Test
    void aThrottledCopyContinuesAfterLeaderChanges() {
        start("compact", ALL);
        TopicPartition prices = new TopicPartition("prices", 0);
        cluster.call(PlacementCalls.reassign(prices, List.of(1, 2)));
        cluster.awaitIsr("prices", 0, List.of(1, 2));
        fillTo(100);
        delete(keyOf(2));
        compactThreeTimes();
        cluster.node(3).config("replica.fetch.max.bytes", "200").restart();
        cluster.call(ConfigCalls.alterBroker(3, Map.of("follower.replication.throttled.rate", "400")));
        cluster.call(ConfigCalls.alterTopic("prices", Map.of("follower.replication.throttled.replicas", "0:3")));
        cluster.call(PlacementCalls.reassign(prices, ALL));

        for (int round = 0; round < 3; round++) {
            cluster.runFor(Duration.ofSeconds(2));
            assertFalse(replica(3).offsets().contains(99L), "the copy is still running");
            fillTo(records + 6);
            cluster.node(leader()).restart();
            cluster.awaitIsr("prices", 0, List.of(1, 2));
        }

        assertHealed();
        assertEquals(0, replica(3).quarantinedBytes());
    }

    /** Without these fields, the follower would take its leader for Kafka, and expire tombstones on its own. */
    @Test
    void aPartitionThatDoesNotFitInAResponseStillDescribesItsCompaction() {
        start("compact", ALL);
        fillTo(5);
        MetadataImage image = cluster.node(1).metadata();
        Uuid other =
                cluster.createTopic(TopicSpec.named("other").replicas(1, 2, 3).config("cleanup.policy", "compact"));
        var follower = FetchRequest.ReplicaState.builder().replicaId(2).replicaEpoch(image.cluster().brokerEpoch(2));
        var topics = Stream.of(image.topics().topic("prices").id(), other).map(id -> FetchRequest.FetchTopic.builder()
                .topicId(id).partitions(List.of(DataPath.from(0, 0))).build()).toList();
        var request = FetchRequest.builder().replicaState(follower.build()).maxBytes(1).topics(topics).build();

        var partitions = DataPath.partitions(cluster.node(1).call(Api.FETCH, 15, request, FetchResponse::read));

        assertEquals(new CompactedField(0), CompactedField.in(partitions.get(1)));
        assertEquals(new GapsField(0), GapsField.in(partitions.get(1)));
    }

    private void compactThreeTimes() {
        for (int round = 0; round < 3; round++) {
            fillTo(records + 10);
            letCleanersRun();
        }
    }

    @Test
    void committedOffsetsSurviveThreeCorruptReplicas() {
        start("compact", ALL);
        TopicPartition prices = new TopicPartition("prices", 0);
        for (int group = 0; group < 12; group++) {
            assertTrue(cluster.call(GroupCalls.commitOffset("group" + group, prices, group)).isOk());
            cluster.runFor(Duration.ofMillis(10));
        }
        letCleanersRun();
        ALL.forEach(id -> replica(id, OFFSETS).flip(2L * id, IN_RECORD));

        awaitIntact(OFFSETS);
        for (int group = 0; group < 12; group++) {
            assertEquals(Map.of(prices, (long) group),
                    cluster.call(GroupCalls.committedOffsets("group" + group)).value());
        }
        assertTrue(cluster.call(GroupCalls.commitOffset("group0", prices, 100)).isOk());
    }

    /** The other two replicas have corruption in a superseded record, which the compacted replica cannot send. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void replicasThatHaveCompactedDifferentlyFarRepairEachOther(int compacted) {
        start("compact", List.of(compacted));
        IntStream.range(0, 10).forEach(offset -> put("often"));
        fillTo(30);
        letCleanersRun();
        ALL.forEach(id -> replica(id).flip(id == compacted ? 17 : 2L * id, IN_RECORD));

        assertHealed();
    }

    /**
     * The value of "gone" is at offset 2 and its tombstone at 7. A replica that compacts removes both, because the
     * other replicas run Kafka until then.
     */
    private void startWithADeletedKey(List<Integer> compactingBrokers) {
        // The oracle expects every tombstone to stay.
        cluster.allowDataLoss().allowUnavailable("prices");
        List<Integer> others = ALL.stream().filter(id -> !compactingBrokers.contains(id)).toList();
        others.forEach(id -> cluster.node(id).speak(Dialect.KAFKA_3_9));
        start("compact", compactingBrokers);
        fillTo(2);
        put("gone");
        fillTo(7);
        delete("gone");
        fillTo(15);
        letCleanersRun();
        fillTo(30);
        letCleanersRun();
        ALL.forEach(id -> assertEquals(!compactingBrokers.contains(id), replica(id).offsets().contains(7L)));
        for (int id : others) {
            cluster.node(id).speak(Dialect.SEEDLOG).restart();
            cluster.awaitIsr("prices", 0, ALL);
        }
        cluster.call(PlacementCalls.electPreferred(new TopicPartition("prices", 0)));
        cluster.awaitLeader("prices", 0, 1);
    }

    /** The leader's batch with the deleted value is within the corrupt range, and has exactly its size. */
    @ParameterizedTest
    @ValueSource(ints = {IN_BASE_OFFSET, IN_CHECKSUM, IN_RECORD})
    void aDeletedKeyDoesNotComeBackFromALeaderThatHasCompactedLess(int positionInBatch) {
        startWithADeletedKey(List.of(3));
        replica(3).flip(3, positionInBatch);

        assertHealed();
        assertFalse(replica(3).offsets().contains(2L));
    }

    @Test
    void unidentifiableCorruptBytesAreRepairedByRefetchingTheEntireLog() {
        startWithADeletedKey(List.of(3));
        replica(3).zero(3);

        assertHealed();
        assertTrue(replica(3).quarantinedBytes() > 20L * replica(3).batchBytes(1));
    }

    /** The corrupt batch is the tombstone. A truncation before its segment would keep the value. */
    @Test
    void aDeletedKeyDoesNotComeBackFromALeaderThatHasCompactedMore() {
        startWithADeletedKey(List.of(1, 2));
        replica(3).flip(7, IN_CHECKSUM);

        assertHealed();
    }

    @Test
    void aNewFollowerPassesTheGapsOfKafkasLeader() {
        cluster.node(1).speak(Dialect.KAFKA_3_9);
        startWithADeletedKey(ALL);
        cluster.node(3).loseDisk().start().awaitServing();

        assertHealed();
    }

    /** A fetch that arrives during a segment's verification requests a second verification. */
    @Test
    void theLeaderVerifiesEachSegmentAtMostTwiceForANewFollower() {
        cluster.config("seedlog.scrub.bytes.per.second", "0").start();
        topic = TopicClient.create(cluster, TopicSpec.named("prices").replicas(1, 2, 3)
                .configs(Map.of("cleanup.policy", "compact", "internal.segment.bytes", "500")));
        fillTo(100);
        letCleanersRun();
        cluster.node(3).loseDisk().start().awaitServing();
        awaitIntact("prices");

        double passes = cluster.node(1).metric(VERIFIED) / (100.0 * replica(1).batchBytes(1));
        assertTrue(passes > 0.9 && passes < 2.1, "the log was verified " + passes + " times");
    }

    /** Kafka does not say that it has removed the tombstone, so only the whole log is safe. */
    @Test
    void aDeletedKeyDoesNotComeBackFromKafkasLeader() {
        cluster.node(1).speak(Dialect.KAFKA_3_9);
        startWithADeletedKey(List.of(1, 2));
        replica(3).flip(7, IN_CHECKSUM);

        assertHealed();
        assertTrue(replica(3).quarantinedBytes() > 25L * replica(3).batchBytes(1));
    }

    private PartitionImage partition() {
        return cluster.metadata().topics().partition(topic.id(), 0);
    }

    /** Broker 3 leaves the ISR by its lag, and stays in the ELR because broker 2 is down. */
    private void truncateAnEligibleFollowerUnderKafkasController() {
        cluster.config("replica.lag.time.max.ms", "5000").node(4).speak(Dialect.KAFKA_3_9);
        start("compact", ALL);
        fillTo(30);
        letCleanersRun();
        cluster.node(2).stop();
        replica(3).zero(3);
        cluster.stepUntil("it has truncated", () -> partition().isIncomplete(3));
        assertEquals(List.of(3), partition().elr());
    }

    @Test
    void anEligibleFollowerIsRepairedUnderKafkasController() {
        truncateAnEligibleFollowerUnderKafkasController();
        cluster.awaitIsr("prices", 0, List.of(1, 3));

        cluster.node(2).restart();
        assertHealed();
    }

    @Test
    void kafkasControllerDoesNotElectATruncatedFollowerThatIsEligible() {
        truncateAnEligibleFollowerUnderKafkasController();
        cluster.node(1).isolateFromBrokers().stop();
        cluster.assertHolds(Duration.ofSeconds(5), "no leader", () -> !partition().hasLeader(),
                () -> partition().toString());

        cluster.node(1).heal().restart();
        cluster.node(2).restart();
        assertHealed();
    }

    /** Seed 466760109876. Kafka removes the killed leader from the ELR, and waits for the incomplete replica. */
    @Test
    void aSeedlogControllerElectsTheLastKnownLeaderIfTheElrIsIncomplete() {
        truncateAnEligibleFollowerUnderKafkasController();
        cluster.node(1).kill();
        cluster.awaitUntil("no leader", () -> !partition().hasLeader());
        cluster.node(1).start();
        cluster.node(2).restart();
        cluster.runFor(Duration.ofSeconds(30));
        assertEquals(List.of(3), partition().nextLeaders());

        cluster.node(4).speak(Dialect.SEEDLOG).restart();

        cluster.awaitLeader("prices", 0, 1);
        assertHealed();
    }

    /** Returns the actions that restore the batch, by broker. */
    private List<Runnable> corruptAllReplicasAt(long offset) {
        fillTo(30);
        letCleanersRun();
        List<Runnable> restores = ALL.stream().map(id -> replica(id).flip(offset, IN_RECORD)).toList();
        cluster.awaitUntil("all find it", () -> ALL.stream().allMatch(id -> cluster.node(id).metric(CORRUPT) == 1));
        cluster.runFor(Duration.ofSeconds(10));
        return restores;
    }

    @Test
    void aPartitionWithoutAnIntactCopyStaysWritable() {
        cluster.allowUnavailable("prices");
        start("compact", ALL);
        corruptAllReplicasAt(7);
        int leader = leader();

        for (int second = 0; second < 70; second++) {
            put("second");
            cluster.runFor(Duration.ofSeconds(1));
            assertEquals(ALL, cluster.isrOf("prices", 0));
            assertEquals(leader, leader());
        }
        assertEquals(ErrorCode.CORRUPT_MESSAGE.code(),
                topic.fetch(leader, 13, 7, -1).responses().get(0).partitions().get(0).errorCode());
        ALL.forEach(id -> assertEquals(0, replica(id).quarantinedBytes()));
    }

    @Test
    void aReassignmentAmongCorruptReplicasSettles() {
        cluster.allowUnavailable("prices");
        start("compact", ALL);
        corruptAllReplicasAt(7);

        cluster.call(PlacementCalls.reassign(new TopicPartition("prices", 0), List.of(leader() % 3 + 1)));
        cluster.runFor(Duration.ofSeconds(20));
        int leaderEpoch = partition().leaderEpoch();
        cluster.runFor(Duration.ofSeconds(40));

        assertEquals(leaderEpoch, partition().leaderEpoch());
        put("later");
    }

    @Test
    void aCorruptLeaderDoesNotConfirmTheRemovalOfIntactReplicas() {
        start("compact", ALL);
        fillTo(30);
        letCleanersRun();
        int leader = leader();
        // The leader's resignation reaches the controller after the reassignment, and is rejected as outdated.
        cluster.node(leader).slowLinkTo(cluster.node(4), 50);
        var isDetected = new AtomicBoolean();
        cluster.world().observe((node, event) -> isDetected.compareAndSet(false, event instanceof FoundCorruption));
        replica(leader).flip(7, IN_RECORD);
        cluster.stepUntil(isDetected::get);
        var reassignment = PlacementCalls.reassign(new TopicPartition("prices", 0), List.of(leader));
        cluster.call(cluster.node(4).controllerAddress(), reassignment.api(), 0, reassignment.request((short) 0),
                AlterPartitionReassignmentsResponse::read);

        cluster.awaitUntil(() -> partition().replicas().equals(List.of(leader)));
        assertEquals(0, cluster.node(leader).metric(CORRUPT));
    }

    @Test
    void followersRetryADeferredRepair() {
        start("compact", ALL);
        corruptAllReplicasAt(7).get(leader() - 1).run();

        assertHealed();
    }

    private String giveUp(SimulatedNode broker, boolean execute) {
        List<String> lines = new ArrayList<>();
        assertNull(broker.run(new DiscardCorruptProgram(broker.nodeConfig(), "prices-0", execute, lines::add))
                .exitReason());
        return String.join("\n", lines);
    }

    @Test
    void discardingWithoutExecuteOnlyShowsThePlan() {
        cluster.allowUnavailable("prices");
        start("compact", ALL);
        corruptAllReplicasAt(7);
        SimulatedNode broker = cluster.node(3).stop();
        List<String> names = replica(3).names();

        assertTrue(giveUp(broker, false).contains("offsets from 7 to before 8"));
        assertEquals(names, replica(3).names());
        assertFalse(replica(3).isWhole());
    }

    /** Offset 0 begins a leader epoch, 7 is within a segment, and 24 ends one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 7, 24})
    void discardingARangeOnOneReplicaHealsAll(int offset) {
        discardAndHeal("compact", offset);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 24, 27})
    void aTopicWithoutCompactionCanDiscardARangeToo(int offset) {
        discardAndHeal("delete", offset);
    }

    private void discardAndHeal(String cleanupPolicy, int offset) {
        cluster.allowDataLoss();
        start(cleanupPolicy, ALL);
        corruptAllReplicasAt(offset);
        SimulatedNode broker = cluster.node(leader() % 3 + 1).stop();
        ReplicaFiles replica = replica(broker.id());
        int batchBytes = replica.batchBytes(offset);

        giveUp(broker, true);
        broker.start();

        liveKeys.remove(keyOf(offset));
        assertHealed();
        assertEquals(batchBytes, replica.quarantinedBytes());
    }

    /** The power fails a little later each time, until the command has ended before it. */
    @Test
    void aPowerCutWhileDiscardingLosesNothingElse() {
        cluster.allowDataLoss();
        start("compact", ALL);
        corruptAllReplicasAt(7);
        SimulatedNode broker = cluster.node(3).stop();
        for (long micros = 50; !replica(3).isWhole(); micros += micros / 2) {
            broker.machine().start(1, new DiscardCorruptProgram(broker.nodeConfig(), "prices-0", true, line -> {}));
            cluster.runFor(Duration.ofNanos(1_000 * micros));
            broker.powerCut();
        }
        assertTrue(replica(3).quarantinedBytes() >= replica(3).batchBytes(1));
        broker.start();

        liveKeys.remove(keyOf(7));
        assertHealed();
    }

    @Test
    void theLastBatchIsNotDiscarded() {
        cluster.allowUnavailable("prices");
        start("compact", ALL);
        corruptAllReplicasAt(29);

        assertTrue(giveUp(cluster.node(3).stop(), true).contains("The last batch of the log is corrupt"));
        assertFalse(replica(3).isWhole());
    }

    /** Broker 3 is taken out of the partition, misses a tombstone, and is assigned again. */
    private void reassignAroundATombstone() {
        TopicPartition prices = new TopicPartition("prices", 0);
        cluster.awaitIsr("prices", 0, List.of(1, 2));
        cluster.call(PlacementCalls.reassign(prices, List.of(1, 2)));
        cluster.runFor(Duration.ofSeconds(1));
        delete(keyOf(1));
        for (int endOffset : List.of(20, 30, 40)) {
            fillTo(endOffset);
            letCleanersRun();
        }
        assertFalse(replica(1).offsets().contains(10L), "the tombstone has expired");
        cluster.call(PlacementCalls.reassign(prices, ALL));
    }

    @Test
    void aLogThatHasOutlivedItsAssignmentIsFetchedAgain() {
        start("compact", ALL);
        fillTo(10);
        cluster.node(3).stop();
        reassignAroundATombstone();
        cluster.node(3).restart();
        assertHealed();
    }

    @Test
    void aLogThatHasOutlivedItsAssignmentStaysUntilAnIntactReplicaLeads() {
        start("compact", ALL);
        fillTo(10);
        cluster.node(3).stop();
        reassignAroundATombstone();
        cluster.node(2).stop();
        replica(1).flip(3, IN_RECORD);
        cluster.node(3).restart();
        letCleanersRun();
        cluster.node(1).stop();
        cluster.node(3).kill().restart();
        letCleanersRun();
        assertEquals(10, replica(3).offsets().size());
        cluster.node(2).restart();
        cluster.node(1).restart();
        assertHealed();
    }

    @Test
    void aCompactionFindsABadSector() {
        cluster.config("seedlog.scrub.pause.ms", "3600000");
        start("compact", ALL);
        fillTo(10);
        letCleanersRun();
        replica(2).breakSector(1);
        put(keyOf(2));
        fillTo(20);
        assertHealed();
    }
}
