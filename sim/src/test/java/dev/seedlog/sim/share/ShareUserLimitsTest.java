package dev.seedlog.sim.share;

import static dev.seedlog.wire.ErrorCode.NONE;
import static dev.seedlog.wire.ErrorCode.POLICY_VIOLATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.share.AcknowledgeType;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import dev.seedlog.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import dev.seedlog.wire.message.AlterShareGroupOffsetsResponse;
import dev.seedlog.wire.message.ShareFetchRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One user cannot take all share sessions or the entire share state budget from other users. */
class ShareUserLimitsTest {

    @AutoClose
    private WorkQueue q;
    private int groupCount;

    @Test
    void oneUserMayOpenAllSessionsUntilAnotherUserNeedsSome() {
        q = WorkQueue.withSasl("group.share.max.share.sessions", "9");
        List<Worker> first = openSessions("other");
        assertEquals(9, first.size());

        List<Worker> second = openSessions("admin");
        assertEquals(4, second.size());
        assertEquals("SHARE_SESSION_LIMIT_REACHED", q.worker("late").as("other").fetch());
        assertEquals(5, first.stream().filter(worker -> worker.fetch().isEmpty()).count());
        second.forEach(worker -> assertEquals("", worker.fetch()));
    }

    private List<Worker> openSessions(String user) {
        return IntStream.range(0, 10).mapToObj(number -> q.worker("w" + number).as(user))
                .filter(worker -> worker.fetch().isEmpty()).toList();
    }

    @Test
    void aUserWhoFilledTheStateBudgetGainsNothingFromRestarts() {
        q = WorkQueue.withSasl("seedlog.share.state.max.bytes", "20000",
                "share.coordinator.state.topic.prune.interval.ms", "2000",
                "share.coordinator.cold.partition.snapshot.interval.ms", "3000").produce(200);
        assertTrue(createGroups("other", 100) > 40);
        // Enough updates for the coordinator to rewrite the idle groups' snapshots and prune the originals.
        Worker worker = q.worker("a");
        assertEquals("0-199", worker.fetch());
        IntStream.range(0, 200).forEach(offset -> assertEquals(NONE, worker.accept(199 - offset, 199 - offset)));
        q.pass(15_000);

        for (int round = 0; round < 3; round++) {
            assertEquals(1, createGroups("admin", 1));
            restart();
            assertEquals(0, createGroups("other", 1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "500"})
    void acknowledgementsAreChargedToTheWorkerInsteadOfTheGroupCreator(String updatesPerSnapshot) {
        q = WorkQueue.withSasl("seedlog.share.state.max.bytes", "20000",
                "share.coordinator.snapshot.update.records.per.snapshot", updatesPerSnapshot).produce(1_000);
        Worker worker = q.worker("a").as("other");
        assertEquals("0-999", worker.fetch());
        assertEquals(NONE, worker.acknowledge(IntStream.rangeClosed(1, 410)
                .mapToObj(index -> Worker.batch(2 * index, 2 * index, AcknowledgeType.ACCEPT))
                .toArray(ShareFetchRequest.AcknowledgementBatch[]::new)));

        restart();
        assertEquals(0, createGroups("other", 1));
        assertEquals(5, createGroups("admin", 5));
    }

    private void restart() {
        q.leader().kill().start().awaitServing();
        q.pass(1_000).offsets();
    }

    /** Returns the number of groups that were created before the budget rejected a group. */
    private int createGroups(String user, int wanted) {
        WireClient client = q.cluster.connect(q.leader().address(), WorkQueue.authentication(user));
        var topic = AlterShareGroupOffsetsRequestTopic.builder().topicName(WorkQueue.TOPIC)
                .partitions(List.of(AlterShareGroupOffsetsRequestPartition.builder().build())).build();
        for (int created = 0; created < wanted; created++) {
            var request = AlterShareGroupOffsetsRequest.builder().groupId("g" + groupCount++).topics(List.of(topic));
            short error = client
                    .call(Api.ALTER_SHARE_GROUP_OFFSETS, 0, request.build(), AlterShareGroupOffsetsResponse::read)
                    .responses().get(0).partitions().get(0).errorCode();
            if (error != NONE.code()) {
                assertEquals(POLICY_VIOLATION.code(), error);
                return created;
            }
        }
        return wanted;
    }
}
