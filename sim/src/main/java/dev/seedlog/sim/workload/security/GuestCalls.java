package dev.seedlog.sim.workload.security;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.env.Clock;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.sim.workload.acl.GuestOperation;
import dev.seedlog.sim.workload.acl.GuestUser;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import dev.seedlog.wire.message.OffsetFetchRequest;
import dev.seedlog.wire.message.OffsetFetchResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the requests of the ACL test user (the guest). Every mutating operation has an effect that can be read back as
 * a number: a record count, a committed offset or a configuration value.
 */
final class GuestCalls {

    /** The only partition of the guest's topic. */
    static final TopicPartition PARTITION = new TopicPartition(GuestUser.NAME, 0);

    private static final int LARGEST_FETCH_BYTES = 10_000;
    /** A configuration without an effect, because the topic is not compacted. */
    private static final String CONFIG = "delete.retention.ms";

    private final BatchBuilder batches;
    private final Clock clock;

    GuestCalls(BatchBuilder batches, Clock clock) {
        this.batches = batches;
        this.clock = clock;
    }

    /** The first configurations of the topic. Its records do not expire. */
    static Map<String, String> configs() {
        return new TreeMap<>(Map.of("retention.ms", "-1", CONFIG, "0"));
    }

    /** Tries an operation. A produce request leaves the number if all earlier ones were appended. */
    AdminCall<Void> attempt(GuestOperation operation, long number) {
        return switch (operation) {
            case PRODUCE -> produce();
            case FETCH -> fetch();
            case COMMIT -> GroupCalls.commitOffset(GuestUser.NAME, PARTITION, number);
            case CONFIGURE -> ConfigCalls.alterTopic(GuestUser.NAME, Map.of(CONFIG, String.valueOf(number)));
        };
    }

    /** Requests the number that an operation has left; null for reads, which leave none. */
    static @Nullable AdminCall<Long> resultOf(GuestOperation operation) {
        return switch (operation) {
            case PRODUCE -> RecordCalls.offset(PARTITION, RecordCalls.LATEST);
            case FETCH -> null;
            case COMMIT -> committedOffset();
            case CONFIGURE -> config();
        };
    }

    private AdminCall<Void> produce() {
        return new SimpleCall<>(Api.PRODUCE, SimpleCall.ANY, version -> {
            batches.begin(0, Compression.NONE).append(clock.epochMillis(), null,
                    BufferSlice.of(GuestUser.NAME.getBytes(StandardCharsets.UTF_8)));
            return ProduceRequest.builder().acks((short) -1).timeoutMs(5_000).topicData(List.of(
                    ProduceRequest.TopicProduceData.builder().name(GuestUser.NAME).partitionData(List.of(
                            ProduceRequest.PartitionProduceData.builder().index(0)
                                    .records(Payload.of(batches.build())).build()))
                            .build()))
                    .build();
        }, (body, version) -> AdminCall.Response.failed(ProduceResponse.read(body, version).responses().get(0)
                .partitionResponses().get(0).errorCode(), null));
    }

    private static AdminCall<Void> fetch() {
        FetchRequest request = FetchRequest.builder().replicaId(-1).maxBytes(LARGEST_FETCH_BYTES).sessionEpoch(-1)
                .topics(List.of(FetchRequest.FetchTopic.builder().topic(GuestUser.NAME).partitions(List.of(
                        FetchRequest.FetchPartition.builder().partitionMaxBytes(LARGEST_FETCH_BYTES).build()))
                        .build()))
                .build();
        return new SimpleCall<>(Api.FETCH, SimpleCall.ANY, version -> request, (body, version) -> {
            FetchResponse response = FetchResponse.read(body, version);
            if (response.errorCode() != 0) {
                return AdminCall.Response.failed(response.errorCode(), null);
            }
            FetchResponse.PartitionData result = response.responses().get(0).partitions().get(0);
            boolean hasRecords = result.records() != null && result.records().sizeBytes() > 0;
            // A client that got records was not denied, whatever the error is.
            return AdminCall.Response.failed(hasRecords ? ErrorCode.NONE.code() : result.errorCode(), null);
        });
    }

    private static AdminCall<Long> committedOffset() {
        OffsetFetchRequest request = OffsetFetchRequest.builder().groupId(GuestUser.NAME).topics(List.of(
                OffsetFetchRequest.OffsetFetchRequestTopic.builder().name(GuestUser.NAME).partitionIndexes(List.of(0))
                        .build()))
                .build();
        return new SimpleCall<>(Api.OFFSET_FETCH, SimpleCall.ANY, version -> request, (body, version) -> {
            OffsetFetchResponse response = OffsetFetchResponse.read(body, version);
            return response.errorCode() != 0 ? AdminCall.Response.failed(response.errorCode(), null)
                    : AdminCall.Response.of(response.topics().get(0).partitions().get(0).committedOffset());
        });
    }

    private static AdminCall<Long> config() {
        AdminCall<SortedMap<String, String>> call = ConfigCalls.describeTopic(GuestUser.NAME, List.of(CONFIG));
        return new SimpleCall<>(call.api(), call.target(), version -> call.request((short) version),
                (body, version) -> {
                    AdminCall.Response<SortedMap<String, String>> response = call.read(body, version);
                    return new AdminCall.Response<>(response.error(), response.message(),
                            response.value() == null ? null : Long.valueOf(response.value().get(CONFIG)));
                });
    }
}
