package dev.seedlog.replica.report;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.replica.leader.IsrProposal;
import dev.seedlog.replica.leader.IsrProposals;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.AlterPartitionRequest;
import dev.seedlog.wire.message.AlterPartitionResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the ISR changes proposed by a shard's partition leaders to the controller. One AlterPartition request is in
 * flight at a time, with all pending proposals. The request is retried until the controller responds. A retry after a
 * lost response is harmless: once the controller has changed the ISR or rejected a new member, the partition epoch has
 * increased, so the controller rejects any other copy of the request as stale. (A Kafka controller does not increase
 * the partition epoch when it rejects a member.)
 */
public final class IsrUpdates extends ReplicaReports<IsrProposal, AlterPartitionResponse> implements IsrProposals {

    private static final Logger LOG = LoggerFactory.getLogger(IsrUpdates.class);
    private static final long RETRY_NANOS = Nanos.ofMillis(50);
    private static final byte RECOVERED = 0;

    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final ReplicaRequests controller;

    /**
     * @param brokerEpoch the broker epoch of this process
     */
    public IsrUpdates(ShardEnv env, int brokerId, LongSupplier brokerEpoch, ReplicaRequests controller) {
        super(env.timers(), "isr", RETRY_NANOS);
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
    }

    @Override
    public void propose(IsrProposal proposal) {
        report(new TopicPartitionId(proposal.topicId(), proposal.partition()), proposal);
    }

    @Override
    void send(Map<TopicPartitionId, IsrProposal> proposals, Reply<AlterPartitionResponse> reply) {
        Map<Uuid, List<AlterPartitionRequest.PartitionData>> byTopic = new LinkedHashMap<>();
        proposals.forEach((id, proposal) -> byTopic.computeIfAbsent(id.topicId(), unseen -> new ArrayList<>())
                .add(AlterPartitionRequest.PartitionData.builder().partitionIndex(id.partitionId())
                        .leaderEpoch(proposal.leaderEpoch()).partitionEpoch(proposal.partitionEpoch())
                        .newIsrWithEpochs(proposal.isr()).leaderRecoveryState(RECOVERED).build()));
        List<AlterPartitionRequest.TopicData> topics = new ArrayList<>(byTopic.size());
        byTopic.forEach((id, partitions) -> topics
                .add(AlterPartitionRequest.TopicData.builder().topicId(id).partitions(partitions).build()));
        controller.alterPartition(AlterPartitionRequest.builder().brokerId(brokerId)
                .brokerEpoch(brokerEpoch.getAsLong()).topics(topics).build(), reply);
    }

    @Override
    ErrorCode errorOf(AlterPartitionResponse response) {
        return ErrorCode.forCode(response.errorCode());
    }

    @Override
    void take(Map<TopicPartitionId, IsrProposal> asked, AlterPartitionResponse response) {
        for (AlterPartitionResponse.TopicData topic : response.topics()) {
            for (AlterPartitionResponse.PartitionData data : topic.partitions()) {
                IsrProposal proposal = asked.remove(new TopicPartitionId(topic.topicId(), data.partitionIndex()));
                if (proposal != null) {
                    complete(proposal, data);
                }
            }
        }
        if (!asked.isEmpty()) {
            again(asked);
        }
    }

    private void complete(IsrProposal proposal, AlterPartitionResponse.PartitionData data) {
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if (error == ErrorCode.NONE) {
            proposal.response().committed(data);
            return;
        }
        LOG.debug("Partition {}: the controller rejected an ISR change: {}", proposal.partition(), error);
        int before = waitingCount();
        proposal.response().rejected(error);
        if (waitingCount() > before) {
            retryLater();
        }
    }
}
