package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.ClientMemberState;
import dev.seedlog.client.group.CommitListener;
import dev.seedlog.client.group.GroupConsumer;
import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.client.group.GroupListener;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.produce.Producer;
import dev.seedlog.client.produce.ProducerBatch;
import dev.seedlog.client.produce.ProducerListener;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Group members against a real broker: their assignments, and the offsets where they continue. */
class GroupConsumerTest {

    private static final FetcherSettings FETCHING = new FetcherSettings(500, 1, 1 << 20, 1 << 20, true, 50_000_000);
    private static final int PARTITIONS = 4;

    private final SimulatedCluster cluster = TestClients.singleBroker()
            .config("group.consumer.session.timeout.ms", "6000").config("group.consumer.min.session.timeout.ms", "6000")
            .config("group.consumer.heartbeat.interval.ms", "500")
            .config("group.consumer.min.heartbeat.interval.ms", "500").start();

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    private final Codecs codecs = new Codecs(CodecInstances.pureJava());
    private Producer producer;
    private int acked;

    @AfterEach
    void close() {
        codecs.close();
    }

    private void topicWith(int recordsEach) {
        assertEquals(ErrorCode.NONE,
                cluster.call(TopicCalls.create("orders", PARTITIONS, (short) 1, Map.of())).error());
        TestClients.start(cluster, "producer", (env, client) -> {
            producer = new Producer(env, client, new ProducerSettings((short) -1, true, 5, 1_000, 50_000_000),
                    new BatchBuilder(codecs, CompressionLevels.DEFAULT), new Acks());
            client.want(List.of("orders"));
        });
        cluster.stepUntil(() -> producer != null);
        send(recordsEach);
    }

    private void send(int recordsEach) {
        int before = acked;
        for (int i = 0; i < PARTITIONS; i++) {
            List<BufferSlice> values = new ArrayList<>();
            for (int j = 0; j < recordsEach; j++) {
                values.add(BufferSlice.of(new byte[] {(byte) i, (byte) j}));
            }
            producer.add(new ProducerBatch(new TopicPartition("orders", i), Compression.NONE, 1_000, values));
        }
        producer.advance();
        cluster.stepUntil(() -> acked == before + PARTITIONS);
    }

    private Member join(GroupProtocol protocol) {
        return join(new GroupSettings("readers", null, 6_000, 10_000, 1_000, protocol, true, 0),
                consumer -> consumer.subscribe(List.of("orders")));
    }

    private Member joinCommitting(String instanceId) {
        return join(new GroupSettings("readers", instanceId, 0, 10_000, 0, GroupProtocol.CONSUMER, true, 60_000),
                consumer -> consumer.subscribe(List.of("orders")));
    }

    private Member join(GroupSettings settings, Consumer<GroupConsumer> subscribe) {
        Member member = new Member();
        member.node = TestClients.start(cluster, "member", (env, client) -> {
            member.consumer = new GroupConsumer(env, client, settings, member, FETCHING,
                    new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES), member);
            subscribe.accept(member.consumer);
        });
        return member;
    }

    private void awaitShared(Member... members) {
        cluster.stepUntil(() -> {
            TreeSet<TopicPartition> taken = new TreeSet<>();
            boolean stable = true;
            for (Member member : members) {
                stable &= member.consumer != null && member.consumer.state() == ClientMemberState.STABLE;
                if (stable) {
                    taken.addAll(member.consumer.owned());
                    stable = member.consumer.owned().size() == PARTITIONS / members.length;
                }
            }
            return stable && taken.size() == PARTITIONS;
        });
    }

    @Test
    void oneMemberReadsAllPartitionsAndTwoShareThem() {
        topicWith(3);
        Member first = join(GroupProtocol.RANGE);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        Member second = join(GroupProtocol.RANGE);
        awaitShared(first, second);
        assertTrue(first.told.contains("revoked 4"), first.told + " must revoke all partitions");
        assertEquals("Stable", cluster.call(GroupCalls.describe("readers")).value().state());
        assertEquals(List.of(new GroupCalls.Listed("readers", "Stable", "classic", "consumer")),
                cluster.call(GroupCalls.list(SimpleCall.ANY)).value());
    }

    @Test
    void cooperativeMembersKeepWhatDoesNotMove() {
        topicWith(3);
        Member first = join(GroupProtocol.COOPERATIVE_STICKY);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        Member second = join(GroupProtocol.COOPERATIVE_STICKY);
        awaitShared(first, second);
        assertEquals(List.of("assigned 4 +4", "revoked 2", "assigned 2 +0"), first.sorted());
        assertEquals(3 * PARTITIONS, first.records, "kept partitions continue at their positions");
    }

    @ParameterizedTest
    @EnumSource(names = {"RANGE", "CONSUMER"})
    void aMemberContinuesAtTheOffsetsThatAFormerOneCommitted(GroupProtocol protocol) {
        topicWith(3);
        Member first = join(protocol);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        first.consumer.commit();
        cluster.stepUntil(() -> first.commits == 1);
        first.consumer.close();
        cluster.stepUntil(() -> first.consumer.state() == ClientMemberState.STOPPED);
        send(2);
        Member second = join(protocol);
        cluster.stepUntil(() -> second.records == 2 * PARTITIONS);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(2 * PARTITIONS, second.records);
    }

    @ParameterizedTest
    @EnumSource(names = {"RANGE", "CONSUMER"})
    void aMemberWhoseSessionExpiredLosesItsPartitionsAndJoinsAgain(GroupProtocol protocol) {
        topicWith(3);
        Member first = join(protocol);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        first.node.pause();
        Member second = join(protocol);
        cluster.stepUntil(() -> second.consumer != null && second.consumer.owned().size() == PARTITIONS);
        first.node.resume();
        awaitShared(first, second);
        assertTrue(first.told.contains("lost 4"), first.told.toString());
    }

    @ParameterizedTest
    @EnumSource(names = {"COOPERATIVE_STICKY", "CONSUMER_RANGE"})
    void aGroupSurvivesTheRestartOfItsCoordinator(GroupProtocol protocol) {
        topicWith(1);
        Member first = join(protocol);
        Member second = join(protocol);
        awaitShared(first, second);
        cluster.stepUntil(() -> first.records + second.records >= PARTITIONS);
        cluster.stepUntil(() -> first.consumer.fetcher().position(first.consumer.owned().first()) >= 0);
        first.consumer.commit();
        cluster.stepUntil(() -> first.commits == 1);
        cluster.node(1).kill();
        cluster.runFor(Duration.ofSeconds(2));
        cluster.node(1).start();
        int read = first.records + second.records;
        send(1);
        cluster.stepUntil(() -> first.records + second.records >= read + PARTITIONS);
        awaitShared(first, second);
    }

    /** The first request after a restart may come before the group is loaded, or before the partition has a leader. */
    @Test
    void committedOffsetsAreFetchedSoonAfterTheRestartOfTheCoordinator() {
        topicWith(1);
        Member member = join(GroupProtocol.COOPERATIVE_STICKY);
        cluster.stepUntil(() -> member.records == PARTITIONS);
        for (int delayMillis = 0; delayMillis < 100; delayMillis += 5) {
            cluster.node(1).kill();
            cluster.node(1).start();
            cluster.runFor(Duration.ofMillis(delayMillis));
            member.consumer.seekToCommitted();
            cluster.runFor(Duration.ofSeconds(5));
            assertTrue(member.consumer.fetcher().position(new TopicPartition("orders", 0)) >= 0,
                    "no position after a delay of " + delayMillis + " ms");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"COOPERATIVE_STICKY", "CONSUMER_UNIFORM"})
    void newPartitionsAreAssigned(GroupProtocol protocol) {
        topicWith(1);
        Member first = join(protocol);
        awaitShared(first);
        assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.addPartitions("orders", PARTITIONS + 2)).error());
        cluster.stepUntil(() -> first.consumer.owned().size() == PARTITIONS + 2);
    }

    @Test
    void aPartitionMovesOnlyAfterItsOwnerHasCommittedAndRevokedIt() {
        topicWith(3);
        Member first = joinCommitting(null);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        first.isSlow = true;
        Member second = joinCommitting(null);
        cluster.stepUntil(() -> first.revocation != null);
        cluster.runFor(Duration.ofSeconds(8));
        assertEquals(Set.of(), second.consumer.owned());
        first.revocation.run();
        awaitShared(first, second);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(0, second.records);
        assertEquals(1, first.joins);
    }

    @Test
    void aMemberThatDoesNotRevokeIsFencedAndJoinsAgain() {
        topicWith(1);
        Member first = joinCommitting(null);
        awaitShared(first);
        first.isSlow = true;
        Member second = joinCommitting(null);
        cluster.stepUntil(() -> first.told.contains("lost 4"));
        first.revocation.run();
        awaitShared(first, second);
        assertEquals(2, first.joins);
        assertFalse(first.told.contains("revoked 2"), first.told.toString());
    }

    @Test
    void aFencedMemberReturnsNoRecordsOfItsLostPartitions() {
        topicWith(1);
        Member first = joinCommitting(null);
        awaitShared(first);
        first.isSlow = true;
        Member second = joinCommitting(null);
        cluster.stepUntil(() -> first.told.contains("lost 4"));
        send(1);
        cluster.runFor(Duration.ofSeconds(1));
        assertEquals(0, first.foreignRecords, "KAFKA-20321");
        awaitShared(first, second);
    }

    @Test
    void anOldEpochCommitsOnlyPartitionsThatTheMemberHasKept() {
        topicWith(1);
        Member first = joinCommitting(null);
        awaitShared(first);
        GroupGeneration old = first.consumer.generation();
        Member second = joinCommitting(null);
        awaitShared(first, second);
        TopicPartition kept = first.consumer.owned().first();
        TopicPartition moved = second.consumer.owned().first();
        first.results.clear();
        first.consumer.commit(old, new TreeMap<>(Map.of(kept, 1L)));
        first.consumer.commit(old, new TreeMap<>(Map.of(moved, 1L)));
        cluster.stepUntil(() -> first.results.size() == 2);
        assertEquals(Map.of(kept, ErrorCode.NONE, moved, ErrorCode.STALE_MEMBER_EPOCH), first.results);
    }

    @Test
    void aStaticMemberGetsItsPartitionsBackWithoutARebalance() {
        topicWith(1);
        Member first = joinCommitting("one");
        Member other = joinCommitting(null);
        awaitShared(first, other);
        SortedSet<TopicPartition> owned = first.consumer.owned();
        GroupGeneration generation = other.consumer.generation();
        Member successor = joinCommitting("one");
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(ClientMemberState.JOINING, successor.consumer.state(), "the instance id is not released");
        first.consumer.close();
        awaitShared(successor, other);
        assertEquals(owned, successor.consumer.owned());
        assertEquals(generation, other.consumer.generation());
    }

    @Test
    void aRegexFindsNewTopicsUntilNamesReplaceIt() {
        topicWith(1);
        Member member = join(new GroupSettings("readers", null, 0, 10_000, 0, GroupProtocol.CONSUMER, true, 0),
                consumer -> consumer.subscribeToRegex("ord.*"));
        cluster.stepUntil(() -> member.records == PARTITIONS);
        cluster.call(TopicCalls.create("ordeals", 1, (short) 1, Map.of()));
        cluster.stepUntil(() -> member.consumer.owned().size() == PARTITIONS + 1);
        member.consumer.subscribe(List.of("ordeals"));
        cluster.stepUntil(() -> member.consumer.owned().equals(Set.of(new TopicPartition("ordeals", 0))));
    }

    @Test
    void aLiveGroupConvertsInBothDirections() {
        topicWith(1);
        Member classic = join(GroupProtocol.COOPERATIVE_STICKY);
        awaitShared(classic);
        Member modern = join(GroupProtocol.CONSUMER);
        awaitShared(classic, modern);
        modern.node.pause();
        awaitShared(classic);
        assertEquals("classic", cluster.call(GroupCalls.list(SimpleCall.ANY)).value().get(0).type());
        modern.node.resume();
        cluster.stepUntil(() -> modern.told.contains("lost 2"));
        awaitShared(classic, modern);
    }

    /** Counts the acknowledged batches. */
    private final class Acks implements ProducerListener {
        @Override
        public void onSession(ProducerSession session) {
            // The test needs no notification.
        }

        @Override
        public void onSending(ProducerBatch batch, ClientChannel channel) {
            // As above.
        }

        @Override
        public void onAcked(ProducerBatch batch, ClientChannel channel, long baseOffset) {
            acked++;
        }

        @Override
        public void onUnknown(ProducerBatch batch) {
            throw new AssertionError("a batch without a result");
        }

        @Override
        public void onRejected(ProducerBatch batch, ErrorCode why) {
            throw new AssertionError("a batch is rejected with " + why);
        }
    }

    /** A member that records its assignments and revocations. */
    private static final class Member implements GroupListener, FetchListener, CommitListener {
        private final List<String> told = new ArrayList<>();
        private final Map<TopicPartition, ErrorCode> results = new TreeMap<>();
        private GroupConsumer consumer;
        private SimNode node;
        private int records;
        private int foreignRecords;
        private int commits;
        private int joins;
        private boolean isSlow;
        private Runnable revocation;

        /** The assignments and revocations, without rebalances that changed nothing. */
        private List<String> sorted() {
            List<String> distinct = new ArrayList<>();
            for (String each : told) {
                if (distinct.isEmpty() || !distinct.getLast().equals(each)) {
                    distinct.add(each);
                }
            }
            return distinct;
        }

        @Override
        public void onAssigned(GroupGeneration generation, SortedSet<TopicPartition> owned,
                SortedSet<TopicPartition> added) {
            told.add("assigned " + owned.size() + " +" + added.size());
        }

        @Override
        public void onJoining(GroupGeneration generation) {
            joins++;
        }

        @Override
        public void onRevoking(SortedSet<TopicPartition> partitions, Runnable done) {
            if (isSlow) {
                revocation = done;
            } else {
                done.run();
            }
        }

        @Override
        public void onRevoked(GroupGeneration generation, SortedSet<TopicPartition> revoked) {
            told.add("revoked " + revoked.size());
        }

        @Override
        public void onLost(GroupGeneration generation, SortedSet<TopicPartition> lost) {
            told.add("lost " + lost.size());
        }

        @Override
        public void onResumed(GroupGeneration generation, TopicPartition partition, long committed) {
            // The polled records show it.
        }

        @Override
        public CommitListener onCommitting(GroupGeneration generation, SortedMap<TopicPartition, Long> offsets) {
            return this;
        }

        @Override
        public void onStopped(ErrorCode why) {
            told.add("stopped " + why);
        }

        @Override
        public void onRecord(TopicPartition partition, RecordReader record) {
            records++;
            foreignRecords += consumer.owned().contains(partition) ? 0 : 1;
        }

        @Override
        public void onFetched(TopicPartition partition, ClientChannel channel, long position, long nextPosition,
                long highWatermark) {
            // Records are counted.
        }

        @Override
        public void onPosition(TopicPartition partition, ClientChannel channel, long position) {
            // As above.
        }

        @Override
        public void onTruncated(TopicPartition partition, ClientChannel channel, long position, long next) {
            throw new AssertionError("nothing is truncated");
        }

        @Override
        public void onOutOfRange(TopicPartition partition, ClientChannel channel, long position) {
            throw new AssertionError(partition + " does not have " + position);
        }

        @Override
        public void onCorrupt(TopicPartition partition, long position, String what) {
            throw new AssertionError(partition + " at " + position + ": " + what);
        }

        @Override
        public void onResponse(SortedMap<TopicPartition, ErrorCode> results) {
            boolean all = results.values().stream().allMatch(error -> error == ErrorCode.NONE);
            this.results.putAll(results);
            commits += all ? 1 : 0;
        }

        @Override
        public void onLost() {
            told.add("commit lost");
        }
    }
}
