package dev.seedlog.specs.responses;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seedlog.specs.interop.DataDirectory;
import dev.seedlog.specs.interop.ForkedJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Apache Kafka and Seedlog take over each other's groups of all four types from the same directory, which has Kafka's
 * default features. No epoch changes, so the records and the hash of the topics are the same.
 */
@Tag("apache-kafka")
@Tag("slow")
class GroupsMoveBetweenKafkaAndSeedlogTest {

    private static final String JOIN = "rebalanceTimeoutMs: 60000, topicPartitions: []";
    private static final String JOIN_APP =
            "rebalanceTimeoutMs: 60000, activeTasks: [], standbyTasks: [], warmupTasks: [],"
                    + " topology: {subtopologies: [{subtopologyId: '0', sourceTopics: ['orders'],"
                    + " stateChangelogTopics: [{name: 'store'}]}]}";
    /** The subscription of a classic consumer to "orders", in version 0. */
    private static final String SUBSCRIPTION = "AAAAAAABAAZvcmRlcnP/////";

    @TempDir
    private Path folder;
    private DataDirectory directory;
    private JsonConnection connection;
    private String jobsId;
    private int sessionEpoch;
    private JsonNode lastResponse;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupsKeepTheirEpochsAndAssignments(boolean isKafkaFirst) throws Exception {
        directory = new DataDirectory(folder).withoutGroupDelays().set("broker.rack", "east")
                .set("group.streams.num.standby.replicas", "1");
        directory.formatByKafka(List.of("--standalone"));
        // Kafka stores a new start offset only with its next write.
        long startOffset = isKafkaFirst ? 1 : 2;
        List<JsonNode> groups = on(isKafkaFirst, () -> {
            createGroups();
            createShareGroup();
            assertEquals("{0=1, 1=1, 2=1, 3=1, 4=1, 5=1, 6=1, 7=1, 8=1, 9=1}", acquire(10));
            acknowledge(0, 0, ACCEPT);
            acknowledge(1, 9, ACCEPT, RELEASE, ACCEPT, ACCEPT, REJECT, RELEASE, ACCEPT, ACCEPT, ACCEPT);
            assertShareOffsets(startOffset, 12);
            return describe();
        });
        on(!isKafkaFirst, () -> {
            assertShareOffsets(startOffset, 12);
            assertUnchanged(groups);
            assertEquals("{2=2, 6=2, 10=1, 11=1, 12=1}", acquire(5));
            acknowledge(2, 2, ACCEPT);
            acknowledge(6, 6, RELEASE);
            acknowledge(10, 12, ACCEPT, RELEASE, ACCEPT);
            downgradeAndDelete();
            return null;
        });
        JsonNode listed = on(isKafkaFirst, () -> {
            assertShareOffsets(6, 9);
            assertEquals("{6=3, 11=2, 13=1}", acquire(3));
            return ask(ApiKeys.LIST_GROUPS, "{}").get("groups");
        });
        assertEquals(List.of("mixed classic", "old classic", "queue share"), listed.valueStream()
                .map(group -> group.get("groupId").asText() + " " + group.get("groupType").asText()).sorted().toList());
    }

    /** Leaves members in each state: stable, revoking, waiting for a release, and static but absent. */
    private void createGroups() throws Exception {
        ask(ApiKeys.CREATE_TOPICS,
                "{timeoutMs: 30000, topics: [{name: 'orders', numPartitions: 4, replicationFactor: 1},"
                        + " {name: 'log-a', numPartitions: 1, replicationFactor: 1}]}");
        await(() -> !heartbeat("pattern", "a", 0, "subscribedTopicRegex: 'log-.*', " + JOIN)
                .at("/assignment/topicPartitions").isEmpty());
        heartbeat("plain", "a", 0, "subscribedTopicNames: ['orders', 'missing'], rackId: 'east', " + JOIN);
        heartbeat("plain", "b", 0, "subscribedTopicNames: ['orders'], instanceId: 'host', " + JOIN);
        heartbeat("plain", "a", 2, "");
        heartbeat("plain", "c", 0, "subscribedTopicNames: ['log-a'], instanceId: 'away', " + JOIN);
        heartbeat("plain", "c", -2, "instanceId: 'away'");
        heartbeat("mixed", "a", 0, "subscribedTopicNames: ['orders'], " + JOIN);
        joinAsClassic("mixed");
        String member = joinAsClassic("old").get("memberId").asText();
        askOk(ApiKeys.SYNC_GROUP, ("{groupId: 'old', generationId: 1, memberId: '%s', protocolType: 'consumer',"
                + " protocolName: 'range', assignments: [{memberId: '%<s', assignment: 'AAAAAAAA/////w=='}]}")
                .formatted(member));
        await(() -> !streamsHeartbeat("a", 0, "processId: 'one', " + JOIN_APP).get("activeTasks").isEmpty());
        streamsHeartbeat("b", 0, "processId: 'two', " + JOIN_APP);
    }

    private JsonNode joinAsClassic(String group) throws Exception {
        String fields = "{groupId: '%s', groupInstanceId: 'old', sessionTimeoutMs: 300000, rebalanceTimeoutMs: 300000,"
                + " protocolType: 'consumer', protocols: [{name: 'range', metadata: '%s'}]}";
        return askOk(ApiKeys.JOIN_GROUP, fields.formatted(group, SUBSCRIPTION));
    }

    /** The group has one member, and 20 records to deliver. Their timestamps are so old that they would expire. */
    private void createShareGroup() throws Exception {
        jobsId = ask(ApiKeys.CREATE_TOPICS,
                "{timeoutMs: 30000, topics: [{name: 'jobs', numPartitions: 1, replicationFactor: 1,"
                        + " configs: [{name: 'retention.ms', value: '-1'}]}]}")
                .at("/topics/0/topicId").asText();
        String produce = InvalidValues.expand("{acks: -1, timeoutMs: 30000, topicData: [{topicId: '" + jobsId
                + "', partitionData: [{index: 0, records: '$ten'}]}]}");
        await(() -> ask(ApiKeys.PRODUCE, produce).findValue("baseOffset").asLong() == 10);
        askOk(ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                "{groupId: 'queue', topics: [{topicName: 'jobs', partitions: [{startOffset: 0}]}]}");
        await(() -> !askAs(ApiKeys.SHARE_GROUP_HEARTBEAT, "queue", "a", 0, "subscribedTopicNames: ['jobs']")
                .at("/assignment/topicPartitions").isEmpty());
    }

    /** Opens a share session, and returns the delivery count of each acquired offset. */
    private String acquire(int records) throws Exception {
        Map<Long, Integer> counts = new TreeMap<>();
        sessionEpoch = 0;
        await(() -> {
            String limits = "maxWaitMs: 500, minBytes: 1, shareAcquireMode: 1, maxRecords: %d, batchSize: %<d";
            for (JsonNode range : askInSession(ApiKeys.SHARE_FETCH, limits.formatted(records - counts.size()), "")
                    .at("/responses/0/partitions/0/acquiredRecords")) {
                LongStream.rangeClosed(range.get("firstOffset").asLong(), range.get("lastOffset").asLong())
                        .forEach(offset -> counts.put(offset, range.get("deliveryCount").asInt()));
            }
            return counts.size() >= records;
        });
        return counts.toString();
    }

    private void acknowledge(long firstOffset, long lastOffset, AcknowledgeType... types) throws Exception {
        JsonNode response = askInSession(ApiKeys.SHARE_ACKNOWLEDGE, "isRenewAck: false",
                "{firstOffset: %d, lastOffset: %d, acknowledgeTypes: %s}".formatted(firstOffset, lastOffset,
                        Stream.of(types).map(type -> type.id).toList()));
        assertEquals(List.of("0", "0"), response.findValuesAsText("errorCode"), response::toString);
    }

    private JsonNode askInSession(ApiKeys api, String fields, String acknowledgements) throws Exception {
        return askOk(api, ("{groupId: 'queue', memberId: 'a', shareSessionEpoch: %d, %s,"
                + " topics: [{topicId: '%s', partitions: [{acknowledgementBatches: [%s]}]}]}")
                .formatted(sessionEpoch++, fields, jobsId, acknowledgements));
    }

    /** A node that has just started may not know the lag yet. */
    private void assertShareOffsets(long startOffset, long lag) throws Exception {
        String all = "{groups: [{groupId: 'queue', topics: null}]}";
        await(() -> ask(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, all).findPath("lag").asLong() > 0);
        JsonNode offsets = ask(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, all);
        assertEquals(List.of(startOffset, lag),
                List.of(offsets.findValue("startOffset").asLong(), offsets.findValue("lag").asLong()));
    }

    private void assertUnchanged(List<JsonNode> groups) throws Exception {
        assertEquals(List.of(), differences(groups));
        // A heartbeat compares the hash of the topics. These members can make no progress, so nothing else changes.
        heartbeat("plain", "a", epochOf(groups, "plain"), "");
        heartbeat("pattern", "a", epochOf(groups, "pattern"), "");
        streamsHeartbeat("b", groups.get(1).at("/groups/0/groupEpoch").asInt(), "");
        askAs(ApiKeys.SHARE_GROUP_HEARTBEAT, "queue", "a", groups.get(2).findValue("memberEpoch").asInt(), "");
        assertEquals(List.of(), differences(groups));
    }

    private static int epochOf(List<JsonNode> groups, String groupId) {
        return groups.get(0).findParents("groupId").stream()
                .filter(group -> group.get("groupId").asText().equals(groupId))
                .flatMap(group -> group.findParents("memberId").stream())
                .filter(member -> member.get("memberId").asText().equals("a")).findFirst().orElseThrow()
                .get("memberEpoch").asInt();
    }

    private void downgradeAndDelete() throws Exception {
        for (String group : List.of("plain", "pattern", "mixed")) {
            heartbeat(group, "a", -1, "");
        }
        ask(ApiKeys.LEAVE_GROUP, "{groupId: 'plain', members: [{groupInstanceId: 'host'}, {groupInstanceId: 'away'}]}");
        streamsHeartbeat("a", -1, "");
        streamsHeartbeat("b", -1, "");
        ask(ApiKeys.DELETE_GROUPS, "{groupsNames: ['plain', 'pattern', 'app']}");
        await(() -> ask(ApiKeys.LIST_GROUPS, "{typesFilter: ['classic']}").get("groups").size() == 2);
    }

    private List<JsonNode> describe() throws Exception {
        return List.of(ask(ApiKeys.CONSUMER_GROUP_DESCRIBE, "{groupIds: ['plain', 'pattern', 'mixed']}"),
                ask(ApiKeys.STREAMS_GROUP_DESCRIBE, "{groupIds: ['app']}"),
                ask(ApiKeys.SHARE_GROUP_DESCRIBE, "{groupIds: ['queue']}"),
                ask(ApiKeys.DESCRIBE_GROUPS, "{groups: ['old']}"));
    }

    /** Kafka shows the partition count of a changelog only after the first heartbeat. */
    private List<FieldDifference> differences(List<JsonNode> before) throws Exception {
        List<JsonNode> after = describe();
        return IntStream.range(0, before.size()).boxed()
                .flatMap(i -> FieldDifference.between(before.get(i), after.get(i)).stream())
                .filter(difference -> !difference.field().endsWith("stateChangelogTopics[store].partitions"))
                .filter(difference -> !sorted(difference.kafka()).equals(sorted(difference.seedlog()))).toList();
    }

    /** Kafka lists partitions in any order. */
    private static List<String> sorted(String json) {
        return Stream.of(json.split("[\\[,\\]]")).sorted().toList();
    }

    private JsonNode heartbeat(String group, String member, int epoch, String fields) throws Exception {
        return askAs(ApiKeys.CONSUMER_GROUP_HEARTBEAT, group, member, epoch, fields);
    }

    private JsonNode streamsHeartbeat(String member, int epoch, String fields) throws Exception {
        return askAs(ApiKeys.STREAMS_GROUP_HEARTBEAT, "app", member, epoch, fields);
    }

    private JsonNode askAs(ApiKeys api, String group, String member, int epoch, String fields) throws Exception {
        return askOk(api, "{groupId: '%s', memberId: '%s', memberEpoch: %d%s}".formatted(group, member, epoch,
                fields.isEmpty() ? "" : ", " + fields));
    }

    private JsonNode askOk(ApiKeys api, String fields) throws Exception {
        JsonNode response = ask(api, fields);
        assertEquals(0, response.get("errorCode").asInt(), response::toString);
        return response;
    }

    private JsonNode ask(ApiKeys api, String fields) throws Exception {
        lastResponse = connection.ask(api, api.latestVersion(false), Request.JSON.readTree(fields));
        return lastResponse;
    }

    /** Runs steps on a node whose coordinators are loaded, and kills it. */
    private <T> T on(boolean isKafka, Callable<T> steps) throws Exception {
        try (ForkedJvm node = isKafka ? directory.startKafka() : directory.startSeedlog();
                JsonConnection open = new JsonConnection("127.0.0.1", directory.ports().client())) {
            connection = open;
            // These names fall into the three partitions of the offsets.
            await(() -> {
                ask(ApiKeys.FIND_COORDINATOR, "{coordinatorKeys: ['a']}");
                return ask(ApiKeys.DESCRIBE_GROUPS, "{groups: ['a', 'b', 'c']}").findValuesAsText("groupState").stream()
                        .allMatch("Dead"::equals);
            });
            T result = steps.call();
            assertEquals(List.of(), node.output().lines().filter(line -> line.contains("ERROR")).toList());
            return result;
        }
    }

    /** Repeats requests, each of which takes a round trip, until a condition holds. */
    private void await(Callable<Boolean> condition) throws Exception {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.call()) {
            assertTrue(System.nanoTime() < deadlineNanos, () -> "the condition does not hold for " + lastResponse);
        }
    }
}
