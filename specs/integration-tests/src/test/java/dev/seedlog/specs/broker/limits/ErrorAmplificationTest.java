package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.workload.hostile.OversizedValues;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.specs.broker.DataPath;
import dev.seedlog.specs.broker.SingleNodeTest;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The errors in a response are not much larger than the request. */
class ErrorAmplificationTest extends SingleNodeTest {
    private static final int COPIES = 50;
    private static final String LONG_NAME = "x".repeat(32_000);

    @Test
    void invalidRecordsAreListedForOnlyTheFirstBatches() {
        cluster.createTopic(TopicSpec.named("t").configs(Map.of("cleanup.policy", "compact")));
        var withoutKeys = ProduceRequest.PartitionProduceData.builder()
                .records(Payload.of(BufferSlice.of(DataPath.batch(60)))).build();
        var topic = ProduceRequest.TopicProduceData.builder().name("t")
                .partitionData(Collections.nCopies(COPIES, withoutKeys)).build();
        var request = ProduceRequest.builder().acks((short) 1).topicData(List.of(topic)).build();
        var results =
                client.call(Api.PRODUCE, 9, request, ProduceResponse::read).responses().get(0).partitionResponses();
        assertEquals(ErrorCode.INVALID_RECORD.code(), results.get(COPIES - 1).errorCode());
        assertEquals(100, results.stream().mapToInt(result -> result.recordErrors().size()).sum());
    }

    @ParameterizedTest
    @EnumSource(names = {"ELECT_LEADERS", "ALTER_PARTITION_REASSIGNMENTS"})
    void aLongTopicNameIsNotRepeatedForEachPartition(Api api) {
        short version = api.highestVersion();
        ValidValues valid = new ValidValues("n", "n", LONG_NAME, Uuid.ZERO, Payload.of(BufferSlice.EMPTY));
        WireMessage request = RequestGenerator.generate(api, version, new OversizedValues(valid, null, 0, "n", COPIES));
        assertTrue(client.call(api, version, request, api::readResponse).sizeBytes(version) < 2 * LONG_NAME.length());
    }
}
