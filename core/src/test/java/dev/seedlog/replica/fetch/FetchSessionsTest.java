package dev.seedlog.replica.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Faults;
import dev.seedlog.env.Probes;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.TimerQueue;
import dev.seedlog.log.LogRead;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.Principal;
import dev.seedlog.request.memory.MemoryBudget;
import dev.seedlog.server.connection.CountedRegion;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.message.FetchRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FetchSessionsTest {

    private static final Principal ALICE = new Principal("User", "alice");
    private static final short VERSION = 12;
    private static final short VERSION_BY_ID = 13;

    private final SettableClock clock = new SettableClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final FetchSessions sessions = new FetchSessions(2, -1, PartitionOwners.ONLY,
            new ShardEnv(clock, timers, new SeededRandom(1), null, null, null, Faults.NONE, Probes.NONE),
            new MemoryBudget(1_000_000, timers, Probes.NONE));

    @Test
    void aSessionlessFetchCreatesNoSession() {
        FetchSession plan = open(request(0, -1, 0, 1));
        assertEquals(0, plan.id());
        assertEquals(2, plan.part().active().size());
        assertEquals(0, sessions.size());
    }

    @Test
    void aSessionReturnsOnlyChangedPartitions() {
        FetchSession first = open(request(0, 0, 0, 1));
        assertNotEquals(0, first.id());
        first.part().active().forEach(
                partition -> assertTrue(tells(first, found(partition, 0, 10)),
                        "the first response contains all partitions"));

        FetchSession idle = open(request(first.id(), 1));
        assertEquals(2, idle.part().active().size(), "the session keeps its partitions");
        idle.part().active().forEach(partition -> assertFalse(tells(idle, found(partition, 0, 10)), "nothing changed"));

        FetchSession moved = open(request(first.id(), 2));
        assertTrue(tells(moved, found(moved.part().active().get(0), 0, 11)), "the high watermark moved");
        assertFalse(tells(moved, found(moved.part().active().get(1), 0, 10)));
    }

    @Test
    void aServedPartitionMovesToTheEndOfTheSession() {
        FetchSession first = open(request(0, 0, 0, 1, 2));
        tells(first, found(first.part().active().get(0), 100, 10));
        FetchSession second = open(request(first.id(), 1));
        assertEquals(List.of(1, 2, 0), second.part().active().stream().map(each -> each.target().partition()).toList());
    }

    @Test
    void includesAPartitionWhenItFailsAndWhenItRecovers() {
        FetchSession first = open(request(0, 0, 0));
        tells(first, found(first.part().active().get(0), 0, 10));
        FetchSession failing = open(request(first.id(), 1));
        FetchedPartition error = new FetchedPartition(failing.part().active().get(0), ErrorCode.KAFKA_STORAGE_ERROR);
        assertTrue(tells(failing, error));
        FetchSession healed = open(request(first.id(), 2));
        assertTrue(tells(healed, found(healed.part().active().get(0), 0, 10)));
    }

    @Test
    void removesForgottenPartitionsAndClosesAnEmptySession() {
        FetchSession first = open(request(0, 0, 0, 1));
        FetchSession fewer = open(forgetting(first.id(), 1, 1));
        assertEquals(1, fewer.part().active().size());
        FetchSession none = open(forgetting(first.id(), 2, 0));
        assertEquals(0, none.id());
        assertEquals(0, sessions.size());
    }

    @Test
    void rejectsAnUnknownSessionAWrongEpochAndASwitchToTopicIds() {
        assertEquals(ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                sessions.check(request(77, 1), VERSION, ALICE));
        int id = open(request(0, 0, 0)).id();
        assertEquals(ErrorCode.INVALID_FETCH_SESSION_EPOCH, sessions.check(request(id, 2), VERSION, ALICE));
        assertEquals(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
                sessions.check(request(id, 1), VERSION_BY_ID, ALICE));
        assertEquals(ErrorCode.NONE, sessions.check(request(id, 1), VERSION, ALICE),
                "a rejected request does not change the session");
    }

    @Test
    void aFullCacheEvictsAnIdleSessionButNotAnActiveSession() {
        int oldest = open(request(0, 0, 0)).id();
        open(request(0, 0, 1));
        assertEquals(0, open(request(0, 0, 2)).id(), "both slots are taken and in use");

        clock.nanos = Nanos.ofSeconds(100);
        open(request(oldest, 1));
        clock.nanos = Nanos.ofSeconds(121);
        assertNotEquals(0, open(request(0, 0, 2)).id());
        assertEquals(ErrorCode.NONE, sessions.check(request(oldest, 2), VERSION, ALICE),
                "the session in use was not evicted");
    }

    @Test
    void aFullFetchWithAnOldSessionReplacesIt() {
        int id = open(request(0, 0, 0)).id();
        assertNotEquals(0, open(request(id, 0, 1)).id());
        assertEquals(1, sessions.size());
        assertEquals(ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                sessions.check(request(id, 1), VERSION, ALICE));
    }

    private FetchSession open(FetchRequest request) {
        assertEquals(ErrorCode.NONE, sessions.check(request, VERSION, ALICE));
        return sessions.open(request, VERSION, new ClientInfo(ALICE, new HostPort("10.0.0.1", 4_000), "PLAINTEXT"));
    }

    /** Whether a response contains a partition. If so, the session records its offsets. */
    private static boolean tells(FetchSession session, FetchedPartition found) {
        boolean tells = !session.isIncremental() || found.isInResponse();
        if (tells) {
            session.recordResponse(found);
        }
        return tells;
    }

    private static FetchedPartition found(SessionPartition partition, int recordsBytes, long highWatermark) {
        FetchedPartition found = new FetchedPartition(partition, ErrorCode.NONE);
        found.offsets(highWatermark, highWatermark, 0);
        if (recordsBytes > 0) {
            found.found(new LogRead(false, false, new CountedRegion(new byte[recordsBytes]), true), null);
        }
        return found;
    }

    private static FetchRequest request(int sessionId, int epoch, int... partitions) {
        List<FetchRequest.FetchPartition> named = IntStream.of(partitions)
                .mapToObj(partition -> FetchRequest.FetchPartition.builder().partition(partition)
                        .partitionMaxBytes(1_000).build())
                .toList();
        List<FetchRequest.FetchTopic> topics = named.isEmpty() ? List.of()
                : List.of(FetchRequest.FetchTopic.builder().topic("t").partitions(named).build());
        return FetchRequest.builder().sessionId(sessionId).sessionEpoch(epoch).topics(topics).build();
    }

    private static FetchRequest forgetting(int sessionId, int epoch, int partition) {
        return FetchRequest.builder().sessionId(sessionId).sessionEpoch(epoch)
                .forgottenTopicsData(List.of(FetchRequest.ForgottenTopic.builder().topic("t")
                        .partitions(IntList.of(partition)).build()))
                .build();
    }

    private static final class SettableClock implements Clock {
        private long nanos;

        @Override
        public long nanoTime() {
            return nanos;
        }

        @Override
        public long epochMillis() {
            return 0;
        }
    }
}
