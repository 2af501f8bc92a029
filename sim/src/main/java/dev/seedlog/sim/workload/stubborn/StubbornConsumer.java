package dev.seedlog.sim.workload.stubborn;

import dev.seedlog.client.ClientChannel;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.CoordinatorLookup;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;

/**
 * A member of a consumer group that unsubscribes from its topics and keeps sending heartbeats, but never revokes a
 * partition.
 */
final class StubbornConsumer extends StubbornClient {

    private static final String GROUP_ID = StubbornProgram.NAME + "-consumer";

    private final List<String> topics;
    private String memberId = "";
    private int epoch;
    private boolean ownsPartitions;

    StubbornConsumer(ShardEnv env, Workload workload, ClientSettings settings) {
        super(env, workload, settings, "consumer", CoordinatorLookup.KeyType.GROUP, GROUP_ID);
        topics = workload.plan().topics().stream().map(TopicPlan::name).limit(1).toList();
        restart();
    }

    private void restart() {
        memberId = StubbornProgram.NAME + "-" + random().nextInt(Integer.MAX_VALUE);
        epoch = 0;
        ownsPartitions = false;
    }

    /** A heartbeat that omits the owned partitions releases none. */
    @Override
    void sendNext(ClientChannel coordinator) {
        send(coordinator, Api.CONSUMER_GROUP_HEARTBEAT, ConsumerGroupHeartbeatRequest.builder().groupId(GROUP_ID)
                .memberId(memberId).memberEpoch(epoch).rebalanceTimeoutMs(TIMEOUT_MS)
                .subscribedTopicNames(ownsPartitions ? List.of() : topics)
                .topicPartitions(epoch == 0 ? List.of() : null).build(), ConsumerGroupHeartbeatResponse::read,
                this::onHeartbeat);
    }

    private void onHeartbeat(ConsumerGroupHeartbeatResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error == ErrorCode.NONE) {
            epoch = response.memberEpoch();
            ownsPartitions |= response.assignment() != null && !response.assignment().topicPartitions().isEmpty();
        } else if (!error.isRetriable()) {
            restart();
            rest();
        }
    }
}
