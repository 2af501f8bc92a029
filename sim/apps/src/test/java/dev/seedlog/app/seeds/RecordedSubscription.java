package dev.seedlog.app.seeds;

import dev.seedlog.client.group.CommitListener;
import dev.seedlog.client.group.GroupGeneration;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.group.MemberRecorder;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.ErrorCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.StaleMemberEpochException;
import org.apache.kafka.common.protocol.Errors;

/** A KafkaConsumer in a group, whose assignments and commits are recorded. */
final class RecordedSubscription implements ConsumerRebalanceListener {

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Recorder recorder;
    private final MemberRecorder member;
    private final GroupSettings group;
    private final Poller poller;
    private final Map<TopicPartition, OffsetAndMetadata> consumed = new LinkedHashMap<>();
    private GroupGeneration generation = GroupGeneration.NONE;

    RecordedSubscription(KafkaConsumer<byte[], byte[]> consumer, Recorder recorder, MemberRecorder member,
            GroupSettings group) {
        this.consumer = consumer;
        this.recorder = recorder;
        this.member = member;
        this.group = group;
        this.poller = new Poller(consumer, recorder, member.polls(), group.fromEarliest());
    }

    Poller poller() {
        return poller;
    }

    boolean hasJoined() {
        return generation.known();
    }

    void poll() {
        ConsumerRecords<byte[], byte[]> records = poller.poll();
        records.partitions().forEach(each -> consumed.put(each, Poller.nextOffset(records.records(each))));
    }

    /** Commits in one attempt. A hidden attempt of commitSync could take effect after its operation. */
    void commit() {
        if (consumed.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new LinkedHashMap<>(consumed);
        // A cooperative member keeps its partitions, and may be in the next generation before its listener is called.
        boolean isGenerationKnown = group.protocol() != GroupProtocol.COOPERATIVE_STICKY;
        CommitListener result = member.committing(isGenerationKnown ? generation : GroupGeneration.NONE,
                KafkaTypes.mapOf(offsets.keySet(), each -> offsets.get(each).offset()),
                KafkaTypes.mapOf(offsets.keySet(), poller::keyOf));
        consumer.commitAsync(offsets, (same, error) -> {
            if (error == null || isOfEndedGeneration(error)) {
                ErrorCode code = error == null ? ErrorCode.NONE : ErrorCode.ILLEGAL_GENERATION;
                result.onResponse(KafkaTypes.mapOf(offsets.keySet(), each -> code));
            } else if (error instanceof RetriableException) {
                result.onLost();
            } else {
                recorder.broken("group-rejected", Scope.of(Subject.group(group.groupId())),
                        "a commit of " + group.groupId() + " is rejected with " + error);
            }
        });
    }

    /** The classic consumer has no exception of its own for a group that was deleted or lost. */
    private static boolean isOfEndedGeneration(Exception error) {
        return error instanceof CommitFailedException || error instanceof RebalanceInProgressException
                || error instanceof StaleMemberEpochException
                || error.toString().endsWith(Errors.GROUP_ID_NOT_FOUND.message());
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> added) {
        generation = new GroupGeneration(consumer.groupMetadata().generationId(), consumer.groupMetadata().memberId());
        member.assigned(generation, KafkaTypes.mapOf(consumer.assignment(), poller::keyOf));
        for (TopicPartition partition : added) {
            // The checker of groups does not know the offsets that transactions commit.
            poller.add(partition, recorder.isTransactional(partition.topic()) ? offset -> {}
                    : member.resuming(generation, poller.keyOf(partition)));
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
        if (group.autoCommitIntervalMs() > 0) {
            commit();
        }
        remove(revoked, false);
    }

    @Override
    public void onPartitionsLost(Collection<TopicPartition> lost) {
        remove(lost, true);
    }

    private void remove(Collection<TopicPartition> partitions, boolean isLost) {
        member.revoked(generation, KafkaTypes.mapOf(partitions, poller::keyOf), isLost);
        partitions.forEach(poller::remove);
        partitions.forEach(consumed::remove);
        generation = new GroupGeneration(GroupGeneration.NO_GENERATION, generation.memberId());
    }
}
