package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.ClusterClient;
import dev.seedlog.client.ClusterView;
import dev.seedlog.client.admin.AclCalls;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.client.admin.TopicCalls;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.metadata.security.AclBinding;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.sim.workload.acl.WorkloadAcls;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The hostile client's two test topics, which a super user creates. The hostile user may read and write
 * {@link #ALLOWED}, and may use groups and transactional ids that are prefixed with the user name. The hostile user has
 * no permissions on {@link #DENIED}.
 */
final class HostileTopics {

    /** A topic with as many partitions as there are brokers. */
    static final String ALLOWED = HostileUser.NAME + "-allowed";
    /** The only partition of a topic whose records contain {@link #SECRET}. */
    static final TopicPartition DENIED = new TopicPartition("confidential", 0);
    /** The value of records that the hostile user must never receive. */
    static final String SECRET = "#for super users only";

    private static final long TIMEOUT_NANOS = Nanos.ofSeconds(15);
    private static final int PRODUCE_TIMEOUT_MS = 5_000;

    private final ShardEnv env;
    private final Workload workload;
    private final ClusterClient cluster;
    private final AdminClient admin;
    private final BatchBuilder batches;

    HostileTopics(ShardEnv env, Workload workload, ClusterClient cluster) {
        this.env = env;
        this.workload = workload;
        this.cluster = cluster;
        this.admin = new AdminClient(env, cluster, TIMEOUT_NANOS);
        this.batches = new BatchBuilder(workload.codecs(), CompressionLevels.DEFAULT);
    }

    /** Creates the topics, the ACLs and a first secret record. */
    void create(Runnable then) {
        short replicas = workload.plan().topics().get(0).replicas();
        Map<String, String> configs = Map.of("retention.ms", "-1");
        call(TopicCalls.create(ALLOWED, workload.bootstrap().size(), replicas, configs),
                () -> call(TopicCalls.create(DENIED.topic(), 1, replicas, configs),
                        () -> call(AclCalls.create(acls()), () -> {
                            cluster.want(List.of(ALLOWED, DENIED.topic()));
                            appendSecret(then);
                        })));
    }

    /** Creates a topic with one partition, and deletes it after a time, even if the faults have ended by then. */
    void createTemporary(String topic, long lifetimeMs, Runnable then) {
        call(TopicCalls.create(topic, 1, workload.plan().topics().get(0).replicas(), Map.of()), () -> {
            cluster.want(List.of(topic));
            env.timers().create("hostile deletion", () -> repeat(TopicCalls.delete(topic),
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, () -> false,
                    () -> cluster.forget(List.of(topic)))).startIn(Nanos.ofMillis(lifetimeMs));
            then.run();
        });
    }

    private static List<AclBinding> acls() {
        List<AclBinding> acls = new ArrayList<>();
        for (AclOperation operation : List.of(AclOperation.READ, AclOperation.WRITE)) {
            acls.add(WorkloadAcls.allow(HostileUser.NAME, operation, ResourceType.TOPIC, ALLOWED));
        }
        acls.add(WorkloadAcls.allowPrefix(HostileUser.NAME, AclOperation.READ, ResourceType.GROUP, HostileUser.NAME));
        acls.add(WorkloadAcls.allowPrefix(HostileUser.NAME, AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID,
                HostileUser.NAME));
        acls.addAll(WorkloadAcls.tenant(HostileUser.NAME, OversizedState.PREFIX));
        acls.addAll(WorkloadAcls.tenant(HostileUser.NAME, OversizedState.DEAD_LETTER_TOPIC));
        return acls;
    }

    /** Includes another topic in the metadata that this client requests. */
    void watch(String topic) {
        cluster.want(List.of(topic));
    }

    /** Appends a record to the denied topic, as a super user. */
    void appendSecret(Runnable then) {
        call(new SimpleCall<Void>(Api.PRODUCE, new AdminCall.LeaderOf(DENIED), version -> produce(DENIED, SECRET),
                (body, version) -> AdminCall.Response.failed(ProduceResponse.read(body, version).responses().get(0)
                        .partitionResponses().get(0).errorCode(), null)),
                then);
    }

    /** A batch with one record. */
    BufferSlice batch(String value) {
        batches.begin(0, Compression.NONE).append(env.clock().epochMillis(), null,
                BufferSlice.of(value.getBytes(StandardCharsets.UTF_8)));
        return BufferSlice.of(batches.build().toByteArray());
    }

    /** A request of any version that appends one record with acks=1. */
    ProduceRequest produce(TopicPartition partition, String value) {
        return produce(partition, batch(value));
    }

    /** A request of any version that appends a batch with acks=1. */
    ProduceRequest produce(TopicPartition partition, BufferSlice batch) {
        return ProduceRequest.builder().acks((short) 1).timeoutMs(PRODUCE_TIMEOUT_MS).topicData(List.of(
                ProduceRequest.TopicProduceData.builder().name(partition.topic()).topicId(id(partition.topic()))
                        .partitionData(List.of(ProduceRequest.PartitionProduceData.builder()
                                .index(partition.partition()).records(Payload.of(batch)).build()))
                        .build()))
                .build();
    }

    /** Repeats a call of the super user until it succeeds or the faults end. */
    <T> void call(AdminCall<T> call, Runnable then) {
        repeat(call, ErrorCode.TOPIC_ALREADY_EXISTS, workload::ending, then);
    }

    private <T> void repeat(AdminCall<T> call, ErrorCode alreadyDone, BooleanSupplier givesUp, Runnable then) {
        admin.call(call, new AdminListener<T>() {
            @Override
            public void onDone(@Nullable T result) {
                then.run();
            }

            @Override
            public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
                if (error == alreadyDone) {
                    then.run();
                } else if (!givesUp.getAsBoolean()) {
                    env.timers().create("hostile retry", () -> repeat(call, alreadyDone, givesUp, then))
                            .startIn(Nanos.ofSeconds(1));
                }
            }
        });
    }

    /** The id of one of the topics; zero if it is unknown. */
    Uuid id(String topic) {
        return cluster.view().topicId(topic);
    }

    /** The address of a partition's leader. Also refreshes the metadata for the next call. */
    @Nullable HostPort findLeader(TopicPartition partition) {
        cluster.requestMetadata();
        return cluster.view().broker(leaderId(partition));
    }

    /** A partition of the allowed topic; if possible, one with the same leader as the denied topic. */
    TopicPartition allowedPartition() {
        int index = Math.max(0, cluster.view().partitionCount(ALLOWED) - 1);
        while (index > 0 && leaderId(new TopicPartition(ALLOWED, index)) != leaderId(DENIED)) {
            index--;
        }
        return new TopicPartition(ALLOWED, index);
    }

    private int leaderId(TopicPartition partition) {
        ClusterView.Leader leader = cluster.view().leader(partition);
        return leader == null ? ClusterView.NO_LEADER : leader.nodeId();
    }

    void stop() {
        admin.stop();
    }
}
