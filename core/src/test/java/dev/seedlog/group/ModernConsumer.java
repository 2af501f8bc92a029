package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.group.consumer.ConsumerGroups;
import dev.seedlog.group.modern.Assignment;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatRequest;
import dev.seedlog.wire.message.ConsumerGroupHeartbeatResponse;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetFetchRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A client of the consumer protocol. It sends full heartbeats, and revokes only when a test tells it to. */
final class ModernConsumer {

    static final int SESSION_MS = 45_000;
    static final int INTERVAL_MS = 1_000;

    private final GroupScenario scenario;
    private final ConsumerGroupHeartbeatRequest.Builder request;
    private final String id;
    private Predicate<String> mayDescribe = topic -> true;
    private int epoch;
    private Assignment<Uuid> owned = Assignment.empty();
    private Assignment<Uuid> assigned = Assignment.empty();

    /** A client that subscribes to the topic "orders". */
    ModernConsumer(GroupScenario scenario, String id) {
        this.scenario = scenario;
        this.id = id;
        request = ConsumerGroupHeartbeatRequest.builder().groupId(GroupScenario.GROUP).memberId(id)
                .rebalanceTimeoutMs(GroupScenario.REBALANCE_MS).subscribedTopicNames(List.of("orders"));
    }

    /** Changes the fields of the following heartbeats. */
    ModernConsumer with(Consumer<ConsumerGroupHeartbeatRequest.Builder> change) {
        change.accept(request);
        return this;
    }

    ModernConsumer subscribe(String... topics) {
        return with(next -> next.subscribedTopicNames(List.of(topics)));
    }

    ModernConsumer pattern(String regex) {
        return subscribe().with(next -> next.subscribedTopicRegex(regex));
    }

    ModernConsumer instance(String instanceId) {
        return with(next -> next.instanceId(instanceId));
    }

    ModernConsumer mayDescribe(Predicate<String> topics) {
        mayDescribe = topics;
        return this;
    }

    int epoch() {
        return epoch;
    }

    ModernConsumer epoch(int other) {
        epoch = other;
        return this;
    }

    ModernConsumer claim(String topic, int partition) {
        owned = owned.plus(Assignment.<Uuid>builder(1).add(scenario.metadata.idOf(topic), partition).build());
        return this;
    }

    /** Sends a heartbeat whose response is lost. */
    RecordingReply<ConsumerGroupHeartbeatResponse> send() {
        ConsumerGroupHeartbeatRequest heartbeat = request.memberEpoch(epoch)
                .topicPartitions(
                        owned.mapTopics((topic, partitions, epochs) -> ConsumerGroupHeartbeatRequest.TopicPartitions
                                .builder().topicId(topic).partitions(partitions).build()))
                .build();
        return send(heartbeat);
    }

    RecordingReply<ConsumerGroupHeartbeatResponse> send(ConsumerGroupHeartbeatRequest heartbeat) {
        var reply = scenario.submit(groups -> groups.of(ConsumerGroups.class).heartbeat(heartbeat, (short) 1,
                new ClientIdentity(id, "/10.0.0.1"), mayDescribe));
        scenario.settle();
        return reply;
    }

    /** Sends a heartbeat and takes the partitions of its response. */
    ErrorCode tryHeartbeat() {
        RecordingReply<ConsumerGroupHeartbeatResponse> reply = send();
        ErrorCode error = Participant.rejectionOf(reply);
        if (error == ErrorCode.NONE) {
            epoch = reply.response().memberEpoch();
            Assignment.Builder<Uuid> next = Assignment.builder(0);
            if (epoch > 0) {
                reply.response().assignment().topicPartitions()
                        .forEach(topic -> next.addAll(topic.topicId(), topic.partitions()));
            }
            assigned = next.build();
            owned = owned.plus(assigned);
        }
        return error;
    }

    ModernConsumer heartbeat() {
        assertEquals(ErrorCode.NONE, tryHeartbeat(), id);
        return this;
    }

    /** Revokes the partitions that were not in the last response. */
    ModernConsumer revoke() {
        owned = assigned;
        return this;
    }

    /** Revokes all partitions, so that the next heartbeat joins. */
    ModernConsumer reset() {
        assigned = Assignment.empty();
        return revoke().epoch(0);
    }

    ErrorCode leave(int leaveEpoch) {
        ErrorCode error = reset().epoch(leaveEpoch).tryHeartbeat();
        reset();
        return error;
    }

    /** The partitions of the last response, such as "orders-0 orders-1". */
    String assigned() {
        return String.join(" ", names(assigned));
    }

    List<String> owned() {
        return names(owned);
    }

    private List<String> names(Assignment<Uuid> partitions) {
        return IntStream.range(0, partitions.size())
                .mapToObj(i -> scenario.metadata.nameOf(partitions.topic(i)) + "-" + partitions.partition(i)).toList();
    }

    ErrorCode commit(int partition, int withEpoch) {
        return commit(partition, withEpoch, 9);
    }

    ErrorCode commit(int partition, int withEpoch, int version) {
        return errorOf(scenario.submit(groups -> groups.commit(commitRequest(partition, withEpoch), (short) version)));
    }

    ErrorCode commitInTransaction(int partition, int withEpoch) {
        return errorOf(scenario.submit(groups -> groups.commitInTransaction(commitRequest(partition, withEpoch),
                new ProducerIdAndEpoch(1, (short) 0))));
    }

    ErrorCode fetchOffsets(int withEpoch) {
        return errorOf(scenario.submit(groups -> groups.fetch(OffsetFetchRequest.OffsetFetchRequestGroup.builder()
                .groupId(GroupScenario.GROUP).memberId(id).memberEpoch(withEpoch).build(), false)));
    }

    private ErrorCode errorOf(RecordingReply<?> reply) {
        scenario.settle();
        return Participant.rejectionOf(reply);
    }

    private OffsetCommitRequest commitRequest(int partition, int withEpoch) {
        return OffsetCommitRequest.builder().groupId(GroupScenario.GROUP).memberId(id)
                .generationIdOrMemberEpoch(withEpoch)
                .topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder().name("orders")
                        .topicId(scenario.metadata.idOf("orders"))
                        .partitions(List.of(OffsetCommitRequest.OffsetCommitRequestPartition.builder()
                                .partitionIndex(partition).committedOffset(42).build()))
                        .build()))
                .build();
    }

    /** Lets members revoke and send heartbeats until all have their targets. */
    static void stabilize(GroupScenario scenario, ModernConsumer... members) {
        Stream.of(members).forEach(ModernConsumer::heartbeat);
        scenario.pass(INTERVAL_MS);
        for (int round = 0; round < 3; round++) {
            Stream.of(members).forEach(member -> member.revoke().heartbeat());
        }
        assertEquals("Stable", scenario.consumerGroup().groupState());
    }
}
