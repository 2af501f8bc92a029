package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.OnOneAndThreeShards;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.message.DeleteGroupsRequest;
import dev.seedlog.wire.message.DeleteGroupsResponse;
import dev.seedlog.wire.message.DeleteTopicsRequest;
import dev.seedlog.wire.message.DeleteTopicsResponse;
import dev.seedlog.wire.message.FindCoordinatorRequest;
import dev.seedlog.wire.message.FindCoordinatorResponse;
import dev.seedlog.wire.message.InitProducerIdRequest;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.ListGroupsRequest;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.ListTransactionsRequest;
import dev.seedlog.wire.message.ListTransactionsResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work that grows with the stored state continues in later event loop iterations, and clients are served meanwhile. */
@OnOneAndThreeShards
class StoredStateWorkTest extends SingleNodeTest {
    private static final List<String> IDS = IntStream.range(0, 150).mapToObj(i -> "id-" + i).toList();
    private static final String LAST = IDS.getLast();
    private static final int CHECK_INTERVAL_MS = 90_000;

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.config("seedlog.event.loop.max.work", "1000").config("offsets.topic.num.partitions", "50")
                .config("seedlog.metrics.partitions", "false").config("offsets.retention.minutes", "1")
                .config("offsets.retention.check.interval.ms", String.valueOf(CHECK_INTERVAL_MS))
                .config("transactional.id.expiration.ms", "1000")
                .config("transaction.remove.expired.transaction.cleanup.interval.ms",
                        String.valueOf(CHECK_INTERVAL_MS));
    }

    @BeforeEach
    void commitAsEachGroup() {
        createTopic("t", 1);
        createTopic("other", 1);
        startCoordinators(0);
        IDS.forEach(group -> assertEquals(0, commit(group, 1)));
        cluster.world().faults().force("turn.slow", 1_000);
    }

    @Test
    void otherClientsAreServedWhileGroupsAreDeleted() {
        WireClient admin = node.connect();
        sendDeletion(admin);
        assertShrinksInSteps(this::countGroups);

        DeleteGroupsResponse response = admin.receive(Api.DELETE_GROUPS, 2, DeleteGroupsResponse::read);
        assertEquals(IDS, response.results().stream().filter(result -> result.errorCode() == 0)
                .map(DeleteGroupsResponse.DeletableGroupResult::groupId).toList());
    }

    @Test
    void aLaterRequestDoesNotOvertakeTheDeletionOfGroups() {
        sendDeletion(client);
        client.send(Api.OFFSET_COMMIT, 8, commitRequest(LAST, 9));
        client.receive(Api.DELETE_GROUPS, 2, DeleteGroupsResponse::read);
        client.receive(Api.OFFSET_COMMIT, 8, OffsetCommitResponse::read);

        assertEquals(List.of(9L), committed(LAST));
    }

    @Test
    void aTopicIsCreatedAgainDuringTheCleanup() {
        client.call(Api.DELETE_TOPICS, 5, DeleteTopicsRequest.builder().timeoutMs(10_000).topicNames(List.of("t"))
                .build(), DeleteTopicsResponse::read);
        createTopic("t", 1);
        assertEquals(List.of(), committed(LAST));
        assertEquals(0, commit(LAST, 9));
        double deferrals = deferrals();
        cluster.runFor(Duration.ofSeconds(5));

        assertTrue(deferrals() > deferrals, "the cleanup was still running");
        assertEquals(List.of(9L), committed(LAST));
        IDS.subList(0, IDS.size() - 1).forEach(group -> assertEquals(List.of(), committed(group)));
    }

    @Test
    void clientsAreServedWhileOffsetsExpire() {
        awaitScan();
        assertShrinksInSteps(this::countGroups);
    }

    @Test
    void clientsAreServedWhileTransactionalIdsExpire() {
        sendDeletion(client);
        client.receive(Api.DELETE_GROUPS, 2, DeleteGroupsResponse::read);
        startCoordinators(1);
        for (String id : IDS) {
            assertEquals(0, client.call(Api.INIT_PRODUCER_ID, 4, InitProducerIdRequest.builder().transactionalId(id)
                    .transactionTimeoutMs(60_000).build(), InitProducerIdResponse::read).errorCode());
        }
        awaitScan();
        assertShrinksInSteps(() -> client.call(Api.LIST_TRANSACTIONS, 0, ListTransactionsRequest.builder().build(),
                ListTransactionsResponse::read).transactionStates().size());
    }

    @Test
    void coordinatorsLoadInSeveralIterations() {
        restartWith();
        Set<Double> loading = new TreeSet<>();
        cluster.stepUntil("all coordinators are loaded", () -> {
            loading.add(node.metrics().get("kafka.server:type=group-coordinator-metrics,state=loading.num-partitions"));
            return loading.contains(0.0);
        });
        assertTrue(loading.size() > 4, "the numbers of loading partitions were " + loading);
    }

    private void awaitScan() {
        double deferrals = deferrals();
        cluster.runFor(Duration.ofMillis(CHECK_INTERVAL_MS - 10_000));
        for (int i = 0; i < 1_000 && deferrals() == deferrals; i++) {
            cluster.runFor(Duration.ofMillis(20));
        }
    }

    /** Produces until the state is gone. One event loop iteration per shard would give at most four sizes. */
    private void assertShrinksInSteps(IntSupplier size) {
        long sizes = IntStream.generate(() -> {
            assertEquals(0, DataPath.produce(client, "other", 0, DataPath.batch(1)).errorCode());
            return size.getAsInt();
        }).limit(10_000).takeWhile(count -> count > 0).distinct().count();
        assertTrue(sizes > 4, "a client saw " + sizes + " sizes");
        assertEquals(0, size.getAsInt());
    }

    private double deferrals() {
        return node.metrics().get("kafka.server:type=Budget,name=Deferrals,resource=event-loop-work");
    }

    private void startCoordinators(int keyType) {
        client.call(Api.FIND_COORDINATOR, 4, FindCoordinatorRequest.builder().keyType((byte) keyType)
                .coordinatorKeys(List.of(LAST)).build(), FindCoordinatorResponse::read);
        cluster.runFor(Duration.ofSeconds(1));
    }

    private static void sendDeletion(WireClient admin) {
        admin.send(Api.DELETE_GROUPS, 2, DeleteGroupsRequest.builder().groupsNames(IDS).build());
    }

    private int countGroups() {
        return client.call(Api.LIST_GROUPS, 4, ListGroupsRequest.builder().build(), ListGroupsResponse::read).groups()
                .size();
    }

    private short commit(String group, long offset) {
        return client.call(Api.OFFSET_COMMIT, 8, commitRequest(group, offset), OffsetCommitResponse::read).topics()
                .get(0).partitions().get(0).errorCode();
    }

    private static OffsetCommitRequest commitRequest(String group, long offset) {
        return OffsetCommitRequest.builder().groupId(group)
                .topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("t").partitions(List.of(
                        OffsetCommitRequest.OffsetCommitRequestPartition.builder().committedOffset(offset).build()))
                        .build()))
                .build();
    }

    /** All offsets of a group. */
    private List<Long> committed(String group) {
        OffsetFetchResponse response = client.call(Api.OFFSET_FETCH, 7,
                OffsetFetchRequest.builder().groupId(group).topics(null).build(), OffsetFetchResponse::read);
        assertEquals(0, response.errorCode());
        return response.topics().stream().map(topic -> topic.partitions().get(0).committedOffset()).toList();
    }
}
