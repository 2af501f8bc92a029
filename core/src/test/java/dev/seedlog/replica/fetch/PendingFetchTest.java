package dev.seedlog.replica.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.env.Faults;
import dev.seedlog.env.FetchProbes;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.log.LogRead;
import dev.seedlog.replica.LedTopic;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.lookup.PartitionLookup;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.Principal;
import dev.seedlog.request.grant.Authorizer;
import dev.seedlog.request.grant.Grants;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.connection.CountedRegion;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** The partitions that a fetch reads, those in its response, and its wait. */
class PendingFetchTest {

    private static final short VERSION = 17;
    private static final ClientInfo CLIENT = new ClientInfo(Principal.ANONYMOUS, new HostPort("client", 1), "");
    private static final int MANY = 3_000;
    private static final int FOLLOWER = 2;
    private static final int MAX_WAIT_MS = 500;
    private static final int MAX_BYTES = 1 << 21;

    private LedTopic topic;
    private FetchSessions sessions;
    private PartitionReader partitions;
    /** Null if the node has one shard. */
    private TwoShards shards;
    private int brokerId = -1;
    private int leaderEpoch = -1;
    private int minBytes;
    private int maxBytes = MAX_BYTES;
    private int sessionId;
    private int epoch;
    private FetchSession session;
    /** The number of partitions that the newest fetch has read on arrival. */
    private int reads;
    private long otherShardsNanos;
    /** The partitions of the newest response, or null while the fetch waits. */
    private List<FetchedPartition> response;
    private Runnable onResponse = () -> {};
    private Consumer<Throwable> onFailure = Assertions::fail;

    private void lead(int partitionCount, Integer... brokers) {
        topic = new LedTopic(partitionCount, brokers);
        sessions = new FetchSessions(10, -1, PartitionOwners.ONLY, new ShardEnv(topic.clock(), topic.timers(),
                new SeededRandom(1), null, null, null, Faults.NONE, Probes.NONE),
                new MemoryBudget(100_000_000, topic.timers(), Probes.NONE));
        NodeConfig node = NodeConfig.of(Config.of(StandaloneDefaults.entries()));
        Grants grants = new Grants(Authorizer.NONE, topic::image, topic.clock());
        partitions = new PartitionReader(new PartitionLookup(topic.replicas(), topic::image, grants),
                new ReplicaSelector(node, topic::image, Probes.NONE), FetchProbes.NONE);
    }

    @Test
    void oneAppendInASessionWithThousandsOfPartitionsReadsOnePartition() {
        lead(MANY, 1);
        assertEquals(MANY, fetch(all(0)).size());
        assertEquals(MANY, reads);
        assertEquals(List.of(), fetch());
        assertEquals(0, reads, "there was no change");
        topic.append(1_234);
        assertEquals(List.of(1_234), fetch());
        assertEquals(1, reads);
        assertEquals(List.of(1_234), fetch(), "the fetch offset is still before the record");
        fetch(from(1_234, 1));
        assertEquals(List.of(), fetch());
        assertEquals(0, reads);
    }

    @Test
    void aPendingFetchReadsOnlyChangedPartitions() {
        lead(MANY, 1);
        fetch(all(0));
        minBytes = 1 << 20;
        assertNull(fetch());
        int moves = 0;
        for (int moved : new int[] {7, 2_999, 7, 0}) {
            topic.append(moved);
            moves += moved == 7 && moves > 0 ? 0 : 1;
            assertEquals(moves, session.part().active().size(), "after partition " + moved);
            assertNull(response, "the fetch waits for more bytes");
        }
        topic.passMillis(MAX_WAIT_MS);
        assertEquals(List.of(0, 7, 2_999), named(), "in the session's order");
    }

    @Test
    void anExceptionInADelayedFetchDoesNotPropagateToTheAppend() {
        lead(1, 1);
        fetch(all(0));
        minBytes = 1;
        assertNull(fetch());
        List<Throwable> failures = new ArrayList<>();
        onFailure = failures::add;
        onResponse = () -> {
            throw new IllegalStateException("a defect");
        };
        topic.append(0);
        assertEquals(1, failures.size());
    }

    @Test
    void aFetchCompletesAsSoonAsMinBytesIsReached() {
        lead(2, 1);
        fetch(all(0));
        minBytes = 1;
        assertNull(fetch());
        topic.append(1);
        assertEquals(List.of(1), named());
    }

    @Test
    void aFetchOfManyColdPartitionsPrefetchesOnlyAboutOneResponse() {
        int count = 50;
        lead(count, 1);
        for (int partition = 0; partition < count; partition++) {
            topic.append(partition);
        }
        maxBytes = 5 * (int) topic.replicas().find(LedTopic.ID, 0).leader().log().sizeBytes();
        minBytes = 1;
        topic.expirePageCache();
        topic.append(count - 1);
        FetchRequest.FetchPartition[] offsets = all(0);
        offsets[count - 1] = from(count - 1, 1);

        assertEquals(List.of(count - 1), withRecords(offsets), "cached records do not wait");
        assertEquals(6, topic.completeDiskOperations());

        Set<Integer> served = new TreeSet<>();
        List<Integer> latest = List.of(count - 1);
        for (int i = 0; i < count; i++) {
            latest = withRecords(latest.stream().map(each -> from(each, each == count - 1 ? 2 : 1))
                    .toArray(FetchRequest.FetchPartition[]::new));
            served.addAll(latest);
        }
        assertEquals(count - 1, served.size(), "every cold partition is served");
    }

    /** The client may list the partitions in the same order every time, so no partition may wait for the others. */
    @Test
    void aFetchWithoutASessionPrefetchesEveryPartitionThatFitsInTheResponse() {
        int count = 10;
        lead(count, 1);
        for (int i = 0; i < 4 * count; i++) {
            topic.append(i % count);
        }
        int batchBytes = (int) topic.replicas().find(LedTopic.ID, 0).leader().log().sizeBytes() / 4;
        maxBytes = count * batchBytes;
        epoch = -1;
        topic.expirePageCache();

        fetch(Stream.of(all(0)).map(each -> each.toBuilder().partitionMaxBytes(batchBytes).build())
                .toArray(FetchRequest.FetchPartition[]::new));

        assertEquals(count, topic.completeDiskOperations());
    }

    @Test
    void aNewEpochWakesAnIdlePartition() {
        lead(2, 1);
        fetch(all(0));
        assertEquals(List.of(), fetch());
        topic.beginEpoch();
        fetch();
        assertEquals(1, reads);
        topic.append(0);
        assertEquals(List.of(0), fetch(), "the new leader is watched too");
    }

    @Test
    void aChangedReaderRereadsAllPartitions() {
        lead(2, 1);
        fetch(all(0));
        fetch();
        assertEquals(0, reads);
        brokerId = FOLLOWER;
        fetch();
        assertEquals(2, reads);
    }

    @Test
    void aFetchingFollowerOfIdlePartitionsStaysInSync() {
        lead(MANY, 1, FOLLOWER);
        brokerId = FOLLOWER;
        fetch(all(0));
        for (int i = 0; i < 10; i++) {
            topic.passMillis(LedTopic.lagMillis() / 2);
            assertEquals(List.of(), fetch());
            assertEquals(0, reads);
        }
        topic.append(5);
        assertEquals(0, topic.shrinkIsrs(), "the follower had all records at its last fetch");
        assertEquals(List.of(5), fetch());
        topic.passMillis(LedTopic.lagMillis() + 1);
        assertEquals(1, topic.shrinkIsrs(), "the follower does not advance");
    }

    @Test
    void resendsTheHighWatermarkAfterALostResponse() {
        lead(1, 1, FOLLOWER);
        brokerId = FOLLOWER;
        minBytes = 1;
        topic.append(0);
        FetchRequest.FetchPartition withOldOffsets = from(0, 1).toBuilder().highWatermark(0).build();
        assertEquals(List.of(0), fetch(withOldOffsets));
        assertEquals(List.of(0), fetch(withOldOffsets));
        assertEquals(1, response.get(0).highWatermark());
        assertNull(fetch(), "the offsets are sent once");
    }

    @Test
    void aFollowerWithoutFetchesLeavesTheIsrAfterTheNextRecord() {
        lead(2, 1, FOLLOWER);
        brokerId = FOLLOWER;
        fetch(all(0));
        topic.passMillis(10 * LedTopic.lagMillis());
        assertEquals(0, topic.shrinkIsrs(), "the follower has all records");
        topic.append(1);
        assertEquals(1, topic.shrinkIsrs());
    }

    @Test
    void aFetchOfAnEndedSessionStillTimesOut() {
        lead(2, 1);
        fetch(all(0));
        minBytes = 1;
        assertNull(fetch());
        sessions.end(sessionId);
        topic.append(0);
        topic.beginEpoch();
        assertNull(response);
        assertTrue(session.size() == 0);
        topic.passMillis(MAX_WAIT_MS);
        assertEquals(List.of(), named());
    }

    @Test
    void aFetchOfTheOldEpochIsFenced() {
        lead(1, 1);
        leaderEpoch = 0;
        minBytes = 1;
        assertNull(fetch(all(0)));
        topic.beginEpoch();
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, response.get(0).error());
    }

    @Test
    void theEndOfTheLeadershipCompletesAPendingFetch() {
        lead(2, 1);
        fetch(all(0));
        minBytes = 1;
        assertNull(fetch());
        topic.beginEpoch();
        assertNull(response);
        topic.resign();
        assertEquals(List.of(0), named());
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, response.get(0).error());
    }

    @Test
    void aDisconnectCancelsThePendingFetch() {
        lead(2, 1);
        fetch(all(0));
        minBytes = 1;
        PendingFetch fetch = pending();
        assertFalse(fetch.begin());
        fetch.abandon();
        topic.append(0);
        topic.passMillis(MAX_WAIT_MS);
        assertNull(response);
        assertTrue(fetch.done());
    }

    @Test
    void withoutASessionAllPartitionsAreReadEachTime() {
        lead(3, 1);
        epoch = -1;
        minBytes = 1;
        assertNull(fetch(all(0)));
        assertEquals(0, session.id());
        topic.append(2);
        assertEquals(List.of(0, 1, 2), named());
        assertEquals(3, session.part().active().size());
    }

    @Test
    void severalShardsShareMaxBytesInTheOrderOfTheRequest() {
        lead(3, 1);
        topic.append(1);
        epoch = -1;
        minBytes = 1;
        // Another shard owns partitions 0 and 2, and sends a batch of each.
        shards = new TwoShards(topic.replicas().find(LedTopic.ID, 0).leader());
        assertNull(fetch(all(0)), "the other shard has not responded");
        CountedRegion first = new CountedRegion(new byte[MAX_BYTES + 1]);
        CountedRegion last = new CountedRegion(new byte[10]);
        shards.send(first, last);
        assertEquals(List.of(0, 1, 2), named());
        assertEquals(List.of(MAX_BYTES + 1, 0, 0), response.stream().map(FetchedPartition::sizeBytes).toList(),
                "the first batch is returned whole, and nothing fits beside it");
        assertEquals(1, first.references());
        assertEquals(0, last.references());
    }

    @Test
    void minBytesCountsTheRecordsOfAllShards() {
        lead(3, 1);
        epoch = -1;
        minBytes = 20;
        shards = new TwoShards(topic.replicas().find(LedTopic.ID, 0).leader());
        fetch(all(0));
        CountedRegion replaced = new CountedRegion(new byte[10]);
        shards.send(replaced, null);
        assertNull(response);
        shards.send(new CountedRegion(new byte[10]), new CountedRegion(new byte[10]));
        assertEquals(List.of(10, 0, 10), response.stream().map(FetchedPartition::sizeBytes).toList());
        assertEquals(0, replaced.references(), "a newer result has replaced it");
        assertEquals(1, shards.cancelled);
        assertEquals(10, otherShardsNanos, "5 ns for each result");
    }

    /** Another shard, which owns the partitions with even numbers. The test sets its responses. */
    private static final class TwoShards implements OtherShards {
        private final PartitionLeader leader;
        private final ShardSessionState part = new ShardSessionState();
        private Consumer<ShardFetchResult> onResult;
        private int cancelled;

        private TwoShards(PartitionLeader leader) {
            this.leader = leader;
        }

        private void send(CountedRegion... records) {
            ShardFetchResult result = new ShardFetchResult(records.length);
            for (int i = 0; i < records.length; i++) {
                FetchedPartition found = new FetchedPartition(part.active().get(i), ErrorCode.NONE);
                found.servedBy(leader);
                found.found(new LogRead(false, false, records[i], true), null);
                result.add(found);
                result.count(found);
            }
            result.leaveShard(ShardFetchResult.Outlook.GROWING, 5);
            onResult.accept(result);
        }

        @Override
        public int count() {
            return 2;
        }

        @Override
        public int ownerOf(FetchTarget target) {
            return target.partition() % 2 == 0 ? 1 : HERE;
        }

        @Override
        public long fetch(int shard, ShardFetchRequest request, Consumer<ShardFetchResult> newOnResult) {
            part.apply(request);
            onResult = newOnResult;
            return 1;
        }

        @Override
        public void cancel(int shard, long id) {
            cancelled++;
        }
    }

    /** Sends the next fetch of the session. Returns the partitions in the response, or null if the fetch waits. */
    private List<Integer> fetch(FetchRequest.FetchPartition... changed) {
        pending(changed).begin();
        return response == null ? null : named();
    }

    /** Sends the next fetch, and lets the disk work while the fetch waits. Returns the partitions with records. */
    private List<Integer> withRecords(FetchRequest.FetchPartition... changed) {
        fetch(changed);
        for (int i = 0; i < 3 && response == null; i++) {
            topic.completeDiskOperations();
        }
        topic.passMillis(MAX_WAIT_MS);
        return response.stream().filter(found -> found.sizeBytes() > 0).map(found -> found.target().partition())
                .toList();
    }

    private PendingFetch pending(FetchRequest.FetchPartition... changed) {
        FetchRequest request = request(sessionId, epoch++, changed);
        assertEquals(ErrorCode.NONE, sessions.check(request, VERSION, CLIENT.principal()));
        session = sessions.open(request, VERSION, CLIENT);
        sessionId = session.id();
        FetchSender reader = new FetchSender(brokerId, brokerId < 0 ? -1 : 100 + brokerId, (byte) 0, null, CLIENT);
        session.setSender(reader, partitions.acls());
        reads = session.part().active().size();
        response = null;
        return new PendingFetch(partitions, shards == null ? OtherShards.NONE : shards, topic.timers(), session,
                reader, new FetchLimits(maxBytes, minBytes, MAX_WAIT_MS), new PendingFetch.Receiver() {
                    @Override
                    public void onComplete(List<FetchedPartition> found, long nanos) {
                        onResponse.run();
                        response = found;
                        otherShardsNanos = nanos;
                    }

                    @Override
                    public void onFailure(Throwable cause) {
                        onFailure.accept(cause);
                    }
                });
    }

    private FetchRequest request(int id, int sessionEpoch, FetchRequest.FetchPartition... named) {
        return FetchRequest.builder().sessionId(id).sessionEpoch(sessionEpoch).minBytes(minBytes)
                .maxWaitMs(MAX_WAIT_MS).topics(named.length == 0 ? List.of()
                        : List.of(FetchRequest.FetchTopic.builder().topicId(LedTopic.ID).partitions(List.of(named))
                                .build()))
                .build();
    }

    private FetchRequest.FetchPartition[] all(long offset) {
        return topic.replicas().all().stream().map(replica -> from(replica.partition(), offset))
                .toArray(FetchRequest.FetchPartition[]::new);
    }

    private FetchRequest.FetchPartition from(int partition, long offset) {
        return FetchRequest.FetchPartition.builder().partition(partition).fetchOffset(offset)
                .currentLeaderEpoch(leaderEpoch).lastFetchedEpoch(-1)
                .logStartOffset(0).partitionMaxBytes(1 << 20).build();
    }

    private List<Integer> named() {
        return response.stream().map(found -> found.target().partition()).toList();
    }
}
