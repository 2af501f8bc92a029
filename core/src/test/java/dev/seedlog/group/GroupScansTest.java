package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.seedlog.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests arrive between the slices of the offset expiration and of the cleanup after a topic deletion. */
class GroupScansTest {
    private static final String FIRST = "first";
    private static final String LAST = GroupScenario.GROUP;
    private static final long PRODUCER_ID = 7;
    private static final long ALL_SLICES_MS = 10_000;

    private final GroupScenario scenario = new GroupScenario();

    @BeforeEach
    void commitAsEachGroup() {
        scenario.metadata.topic("orders", 1);
        scenario.metadata.topic("refunds", 1);
        for (String group : List.of(FIRST, "second", LAST)) {
            commit(group, "orders", 1);
            commit(group, "refunds", 2);
        }
    }

    @Test
    void offsetsOfADeletedTopicAreHiddenUntilTheyAreDeleted() {
        deleteTopic("orders");
        assertEquals(List.of("orders=1", "refunds=2"), stored(LAST));
        assertEquals(List.of("refunds=2"), served(LAST));
        assertEquals(-1, scenario.committed("orders"));

        scenario.pass(ALL_SLICES_MS);
        assertEquals(List.of("refunds=2"), stored(LAST));
    }

    @Test
    void aRecreatedTopicDoesNotInheritAnOffsetWithoutATopicId() {
        scenario.submit(groups -> groups.commit(request(LAST, "orders", Uuid.ZERO, 3), (short) 9));
        recreateTopic("orders");
        assertEquals(List.of("refunds=2"), served(LAST));
        assertEquals(-1, scenario.committed("orders"));

        scenario.pass(ALL_SLICES_MS);
        assertEquals(List.of("refunds=2"), stored(LAST));
    }

    @Test
    void anOffsetOfARecreatedTopicStays() {
        recreateTopic("orders");
        commit(LAST, "orders", 9);
        assertEquals(9, scenario.committed("orders"));

        scenario.pass(ALL_SLICES_MS);
        assertEquals(List.of("orders=9", "refunds=2"), stored(LAST));
    }

    /** A tombstone for the old topic's offset would discard the transaction's offset too. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionDecidesOnItsOffsetOfARecreatedTopic(boolean isCommitted) {
        recreateTopic("orders");
        OffsetCommitRequest request = request(LAST, "orders", scenario.metadata.idOf("orders"), 9);
        scenario.submit(groups -> groups.commitInTransaction(request, new ProducerIdAndEpoch(PRODUCER_ID, (short) 0)));
        scenario.pass(ALL_SLICES_MS);
        assertEquals(List.of("refunds=2"), served(LAST));

        scenario.endTransaction(PRODUCER_ID, isCommitted);
        scenario.pass(ALL_SLICES_MS);
        List<String> expected = isCommitted ? List.of("orders=9", "refunds=2") : List.of("refunds=2");
        assertEquals(expected, served(LAST));
        assertEquals(expected, stored(LAST));
    }

    @Test
    void aDeletionDuringTheCleanupReachesGroupsThatWereAlreadyScanned() {
        deleteTopic("orders");
        assertEquals(List.of("refunds=2"), stored(FIRST));
        deleteTopic("refunds");
        assertEquals(List.of(), served(FIRST));

        scenario.pass(ALL_SLICES_MS);
        assertEquals(List.of(), stored(FIRST));
    }

    @Test
    void expirationChecksEachGroupWhenItReachesTheGroup() {
        scenario.pass(GroupScenario.RETENTION_MS - GroupScenario.RETENTION_CHECK_MS / 2);
        scenario.scans.slowDown();
        while (!served(FIRST).isEmpty()) {
            scenario.pass(100);
        }
        assertEquals(List.of("second", LAST), scenario.list(List.of(), List.of()));
        scenario.delete("second");
        commit(LAST, "orders", 9);

        scenario.pass(ALL_SLICES_MS);
        assertEquals(List.of("orders=9"), stored(LAST));
    }

    /** Returns after the cleanup's first slice. */
    private void deleteTopic(String topic) {
        scenario.scans.slowDown();
        scenario.metadata.delete(topic);
        scenario.topicsDeleted(topic, scenario.metadata::image);
        scenario.pass(1);
    }

    private void recreateTopic(String topic) {
        deleteTopic(topic);
        scenario.metadata.topic(topic, 1);
    }

    private void commit(String group, String topic, long offset) {
        OffsetCommitRequest request = request(group, topic, scenario.metadata.idOf(topic), offset);
        scenario.submit(groups -> groups.commit(request, (short) 9));
        scenario.settle();
    }

    private static OffsetCommitRequest request(String group, String topic, Uuid topicId, long offset) {
        return OffsetCommitRequest.builder().groupId(group)
                .topics(List.of(OffsetCommitRequestTopic.builder().name(topic).topicId(topicId)
                        .partitions(List.of(OffsetCommitRequestPartition.builder().committedOffset(offset).build()))
                        .build()))
                .build();
    }

    /** The response to a request for all offsets of a group. */
    private List<String> served(String group) {
        var reply = scenario.submit(
                groups -> groups.fetch(OffsetFetchRequestGroup.builder().groupId(group).topics(null).build(), false));
        scenario.settle();
        return reply.response().topics().stream()
                .map(topic -> topic.name() + "=" + topic.partitions().get(0).committedOffset()).toList();
    }

    private List<String> stored(String group) {
        List<String> stored = new ArrayList<>();
        scenario.machine().forEachOffset((groupId, topic, partition, offset) -> {
            if (groupId.equals(group)) {
                stored.add(topic + "=" + offset);
            }
        });
        return stored;
    }
}
