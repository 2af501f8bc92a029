package dev.seedlog.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.client.fetch.FetchListener;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.CommitListener;
import dev.seedlog.client.group.GroupConsumer;
import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.client.group.GroupListener;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.client.group.MemberState;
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
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Group members against a real broker: their assignments, and the offsets where they continue. */
class GroupConsumerTest {

    private static final FetcherSettings FETCHING = new FetcherSettings(500, 1, 1 << 20, 1 << 20, true, 50_000_000);
    private static final int PARTITIONS = 4;

    private final SimulatedCluster cluster = TestClients.singleBroker().start();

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
        Member member = new Member();
        GroupSettings settings = new GroupSettings("readers", null, 6_000, 10_000, 1_000, protocol, true, 0);
        member.node = TestClients.start(cluster, "member", (env, client) -> {
            member.consumer = new GroupConsumer(env, client, settings, member, FETCHING,
                    new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES), member);
            member.consumer.subscribe(List.of("orders"));
        });
        return member;
    }

    private void awaitShared(Member... members) {
        cluster.stepUntil(() -> {
            TreeSet<TopicPartition> taken = new TreeSet<>();
            boolean stable = true;
            for (Member member : members) {
                stable &= member.consumer != null && member.consumer.state() == MemberState.STABLE;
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

    @Test
    void aMemberContinuesAtTheOffsetsThatAFormerOneCommitted() {
        topicWith(3);
        Member first = join(GroupProtocol.RANGE);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        first.consumer.commit();
        cluster.stepUntil(() -> first.commits == 1);
        first.consumer.close();
        cluster.stepUntil(() -> first.consumer.state() == MemberState.STOPPED);
        send(2);
        Member second = join(GroupProtocol.RANGE);
        cluster.stepUntil(() -> second.records == 2 * PARTITIONS);
        cluster.runFor(Duration.ofSeconds(2));
        assertEquals(2 * PARTITIONS, second.records);
    }

    @Test
    void aMemberWhoseSessionExpiredLosesItsPartitionsAndJoinsAgain() {
        topicWith(3);
        Member first = join(GroupProtocol.RANGE);
        cluster.stepUntil(() -> first.records == 3 * PARTITIONS);
        first.node.pause();
        Member second = join(GroupProtocol.RANGE);
        cluster.stepUntil(() -> second.consumer != null && second.consumer.owned().size() == PARTITIONS);
        first.node.resume();
        awaitShared(first, second);
        assertTrue(first.told.contains("lost 4"), first.told.toString());
    }

    @Test
    void aGroupSurvivesTheRestartOfItsCoordinator() {
        topicWith(1);
        Member first = join(GroupProtocol.COOPERATIVE_STICKY);
        Member second = join(GroupProtocol.COOPERATIVE_STICKY);
        awaitShared(first, second);
        cluster.stepUntil(() -> first.records + second.records >= PARTITIONS);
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

    @Test
    void newPartitionsAreAssigned() {
        topicWith(1);
        Member first = join(GroupProtocol.COOPERATIVE_STICKY);
        awaitShared(first);
        assertEquals(ErrorCode.NONE, cluster.call(TopicCalls.addPartitions("orders", PARTITIONS + 2)).error());
        cluster.stepUntil(() -> first.consumer.owned().size() == PARTITIONS + 2);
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
        private GroupConsumer consumer;
        private SimNode node;
        private int records;
        private int commits;

        /** The assignments and revocations, without rebalances that changed nothing. */
        private List<String> sorted() {
            List<String> distinct = new ArrayList<>();
            for (String each : told) {
                if (distinct.isEmpty() || !distinct.get(distinct.size() - 1).equals(each)) {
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
            commits += all ? 1 : 0;
        }

        @Override
        public void onLost() {
            told.add("commit lost");
        }
    }
}
