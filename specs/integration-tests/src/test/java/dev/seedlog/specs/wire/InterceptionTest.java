package dev.seedlog.specs.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.log.Batches;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.rule.ClientMessages;
import dev.seedlog.sim.rule.Interception;
import dev.seedlog.sim.rule.JsonFields;
import dev.seedlog.sim.rule.RequestRule;
import dev.seedlog.sim.rule.RuleSet;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import dev.seedlog.wire.message.DescribeLogDirsRequest;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.MetadataRequest;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fault rules, as a client sees them on the wire. */
class InterceptionTest {

    private static final int PRODUCE = 13;
    private static final int FETCH = 16;

    private final RuleSet rules = new RuleSet();
    private final SimulatedCluster cluster = ClusterDriver.simulated(1).shards(4).randomConditions().build();
    private Uuid orders;
    private WireClient client;

    @BeforeEach
    void start() {
        Interception interception = new Interception(rules, cluster::metadata, (host, request, effect) -> {});
        cluster.node(1).server().decorate(
                program -> interception.applyTo(1, program, accepted -> accepted.remote().host().equals("client")));
        orders = cluster.start().createTopic("orders", 2, 1);
        client = cluster.node(1).connect();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private RequestRule add(String fields) {
        return rules.add(new JsonFields(JsonObject.parse("{" + fields.replace('\'', '"') + "}"), RequestRule.FIELDS));
    }

    private void send(int acks, int valueBytes) {
        UnsafeBuffer batch = Batches.at(1).records(1, valueBytes);
        var data = ProduceRequest.PartitionProduceData.builder()
                .records(Payload.of(new BufferSlice(batch, 0, batch.capacity()))).build();
        var topic = ProduceRequest.TopicProduceData.builder().topicId(orders).partitionData(List.of(data)).build();
        client.send(Api.PRODUCE, PRODUCE,
                ProduceRequest.builder().acks((short) acks).timeoutMs(9_000).topicData(List.of(topic)).build());
    }

    /** The next response's base offset or error, or "closed". */
    private String receive() {
        ProduceResponse response = client.tryReceive(Api.PRODUCE, PRODUCE, ProduceResponse::read);
        if (response == null) {
            return "closed";
        }
        var result = response.responses().get(0).partitionResponses().get(0);
        return String.valueOf(result.errorCode() == 0 ? result.baseOffset() : ErrorCode.forCode(result.errorCode()));
    }

    private long endOffset() {
        cluster.runFor(Duration.ofSeconds(5));
        return cluster.call(RecordCalls.offset(new TopicPartition("orders", 0), RecordCalls.LATEST)).value();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'error': 'REQUEST_TIMED_OUT'                          | 0 REQUEST_TIMED_OUT 1
            'error': 'REQUEST_TIMED_OUT', 'times': 2              | 0 REQUEST_TIMED_OUT REQUEST_TIMED_OUT
            'action': 'error_after', 'error': 'REQUEST_TIMED_OUT' | 0 REQUEST_TIMED_OUT 2
            'action': 'lose_response'                             | 0 closed closed
            'action': 'disconnect'                                | 0 closed closed
            'delay_ms': 500                                       | 0 1 2
            """)
    void pipelinedResponsesStayInOrder(String action, String expected) {
        add("'api': 'Produce', 'topic': 'orders', 'partition': 0, 'skip': 1, " + action);
        IntStream.of(300_000, 10, 10).forEach(bytes -> send(-1, bytes));

        assertEquals(expected, receive() + " " + receive() + " " + receive());
        rules.verifyFired();
    }

    @ParameterizedTest
    @CsvSource({"disconnect, -1, 0", "lose_response, -1, 1", "disconnect, 0, 0", "lose_response, 0, 1"})
    void onlyALostResponseAppliesTheRequest(String action, int acks, long appended) {
        add("'action': '" + action + "'");
        send(acks, 10);
        client.awaitClosed();

        assertEquals(appended, endOffset());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHeldRequestOutlivesItsClientUnlessItIsDiscarded(boolean isReleased) {
        RequestRule rule = add("'action': 'hold'");
        send(-1, 10);
        cluster.awaitUntil(() -> rule.fired() == 1);
        client.close();
        assertEquals(0, endOffset());

        if (isReleased) {
            rule.release();
        } else {
            rule.discard();
        }
        assertEquals(isReleased ? 1 : 0, endOffset());
    }

    @Test
    void aRuleThatSelectsOtherRequestsFailsTheTest() {
        Stream.of("'api': 'commit'", "'topic': 'other'", "'topic': 'orders', 'partition': 1", "'group': 'g'",
                "'client_id': 'other'", "'transactional_id': 't'", "'broker': 2")
                .forEach(selector -> add(selector + ", 'action': 'disconnect'"));
        RequestRule counter = add("'action': 'count', 'client_id': 'test', 'broker': 1");
        send(0, 10);
        send(-1, 10);

        assertEquals("1", receive());
        assertEquals(2, counter.fired());
        assertTrue(assertThrows(AssertionError.class, rules::verifyFired).getMessage()
                .startsWith("The rule [api=commit action=disconnect] has never fired"));
    }

    @Test
    void aRuleMatchesAPartitionThatAnIncrementalFetchOmits() {
        var partition = FetchRequest.FetchPartition.builder().partition(1).partitionMaxBytes(100).build();
        var topic = FetchRequest.FetchTopic.builder().topicId(orders).partitions(List.of(partition)).build();
        int session = client.call(Api.FETCH, FETCH,
                FetchRequest.builder().sessionEpoch(0).topics(List.of(topic)).build(), FetchResponse::read).sessionId();
        add("'topic': 'orders', 'partition': 1, 'error': 'OFFSET_OUT_OF_RANGE'");

        FetchResponse response = client.call(Api.FETCH, FETCH,
                FetchRequest.builder().sessionId(session).sessionEpoch(1).build(), FetchResponse::read);

        assertEquals(ErrorCode.OFFSET_OUT_OF_RANGE.code(), response.responses().get(0).partitions().get(0).errorCode());
    }

    @Test
    void everyServedVersionCanReturnAnError() {
        ApiVersionsResponse served =
                client.call(Api.API_VERSIONS, 0, ApiVersionsRequest.builder().build(), ApiVersionsResponse::read);
        add("'error': 'REQUEST_TIMED_OUT', 'times': -1");
        Set<String> withoutResponse = new TreeSet<>();
        Set<Api> withoutError = served.apiKeys().stream().map(each -> Api.forId(each.apiKey()))
                .collect(Collectors.toCollection(TreeSet::new));
        for (int seed = 0; seed < 3; seed++) {
            for (var sample : SampleRequests.generate(served, List.of("orders", orders), new Random(seed))) {
                Api api = sample.api();
                WireMessage response = client.tryCall(api, sample.version(), sample.message(), api::readResponse);
                if (response == null) {
                    client = cluster.node(1).connect();
                    if (hasErrorField(sample.message(), sample.version())) {
                        withoutResponse.add(api.apiName() + " " + sample.version());
                    }
                } else if (ClientMessages.errorsIn(response).contains(ErrorCode.REQUEST_TIMED_OUT)) {
                    withoutError.remove(api);
                }
            }
        }
        assertEquals(Set.of(), withoutResponse);
        assertEquals(Set.of(), withoutError);
    }

    private static boolean hasErrorField(WireMessage request, int version) {
        if (request instanceof MetadataRequest metadata) {
            return version >= 13 || metadata.topics() != null && !metadata.topics().isEmpty();
        } else if (request instanceof OffsetFetchRequest fetch) {
            return version >= 2 || !fetch.topics().isEmpty();
        } else if (request instanceof ProduceRequest produce) {
            return produce.acks() != 0;
        }
        return !(request instanceof DescribeLogDirsRequest) || version >= 3;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'api': 'offset_commit', 'action': 'hold' | did you mean 'OffsetCommit'?
            'error': 'NOT_CORDINATOR'                | did you mean 'NOT_COORDINATOR'?
            'topik': 'orders'                        | did you mean 'topic'?
            'api': 'Produce'                         | has no action
            'action': 'hold', 'partition': 1         | also needs a 'topic'
            'action': 'error_after'                  | 'error' is missing
            'action': 'hold', 'times': 0             | or -1 for no limit
            """)
    void anInvalidRuleIsExplained(String fields, String ending) {
        String message = assertThrows(IllegalArgumentException.class, () -> add(fields)).getMessage();
        assertTrue(message.endsWith(ending), message);
    }
}
