package dev.seedlog.specs.responses;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seedlog.specs.interop.DataDirectory;
import dev.seedlog.specs.interop.ForkedJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Apache Kafka and Seedlog take over each other's consumer and streams groups from the same directory. No epoch
 * changes, so the records and the hash of the topics are the same.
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupsKeepTheirEpochsAndAssignments(boolean isKafkaFirst) throws Exception {
        directory = new DataDirectory(folder).withoutGroupDelays().set("broker.rack", "east")
                .set("group.streams.num.standby.replicas", "1");
        directory.formatByKafka(List.of("--standalone"));
        List<JsonNode> groups = on(isKafkaFirst, () -> {
            createGroups();
            return describe();
        });
        on(!isKafkaFirst, () -> {
            assertUnchanged(groups);
            downgradeAndDelete();
            return null;
        });
        JsonNode listed = on(isKafkaFirst, () -> ask(ApiKeys.LIST_GROUPS, "{}").get("groups"));
        assertEquals(Set.of("classic"), Set.copyOf(listed.findValuesAsText("groupType")));
        assertEquals(List.of("mixed"), listed.findValuesAsText("groupId"));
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
        ask(ApiKeys.JOIN_GROUP,
                "{groupId: 'mixed', groupInstanceId: 'old', sessionTimeoutMs: 300000, rebalanceTimeoutMs:"
                        + " 300000, protocolType: 'consumer', protocols: [{name: 'range', metadata: '" + SUBSCRIPTION
                        + "'}]}");
        await(() -> !streamsHeartbeat("a", 0, "processId: 'one', " + JOIN_APP).get("activeTasks").isEmpty());
        streamsHeartbeat("b", 0, "processId: 'two', " + JOIN_APP);
    }

    private void assertUnchanged(List<JsonNode> groups) throws Exception {
        assertEquals(List.of(), differences(groups));
        // A heartbeat compares the hash of the topics. These members can make no progress, so nothing else changes.
        heartbeat("plain", "a", epochOf(groups, "plain"), "");
        heartbeat("pattern", "a", epochOf(groups, "pattern"), "");
        streamsHeartbeat("b", groups.get(1).at("/groups/0/groupEpoch").asInt(), "");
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
        await(() -> ask(ApiKeys.LIST_GROUPS, "{typesFilter: ['classic']}").get("groups").size() == 1);
    }

    private List<JsonNode> describe() throws Exception {
        return List.of(ask(ApiKeys.CONSUMER_GROUP_DESCRIBE, "{groupIds: ['plain', 'pattern', 'mixed']}"),
                ask(ApiKeys.STREAMS_GROUP_DESCRIBE, "{groupIds: ['app']}"));
    }

    /** Kafka shows the partition count of a changelog only after the first heartbeat. */
    private List<Difference> differences(List<JsonNode> before) throws Exception {
        List<JsonNode> after = describe();
        return IntStream.range(0, before.size()).boxed()
                .flatMap(i -> Difference.between(before.get(i), after.get(i)).stream())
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
        JsonNode response =
                ask(api, "{groupId: '%s', memberId: '%s', memberEpoch: %d%s}".formatted(group, member, epoch,
                        fields.isEmpty() ? "" : ", " + fields));
        assertEquals(0, response.get("errorCode").asInt(), response::toString);
        return response;
    }

    private JsonNode ask(ApiKeys api, String fields) throws Exception {
        return connection.ask(api, api.latestVersion(false), Request.JSON.readTree(fields));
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
    private static void await(Callable<Boolean> condition) throws Exception {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.call()) {
            assertTrue(System.nanoTime() < deadlineNanos, "the condition did not come to hold");
        }
    }
}
