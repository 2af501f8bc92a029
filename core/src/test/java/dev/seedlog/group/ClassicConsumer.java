package dev.seedlog.group;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.group.classic.EmbeddedProtocol;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.message.ConsumerProtocolAssignment;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.SyncGroupRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.stream.Stream;

/** A classic consumer of the topic "orders" with a cooperative assignor. It revokes only when a test tells it to. */
final class ClassicConsumer {

    final Participant participant;
    private List<Integer> owned = List.of();
    private List<Integer> assigned = List.of();
    private String topic = "orders";

    ClassicConsumer(GroupScenario scenario, String name) {
        participant = scenario.participant(name);
    }

    ClassicConsumer subscribe(String other) {
        topic = other;
        return this;
    }

    RecordingReply<JoinGroupResponse> join() {
        return participant.knowsOnly("cooperative-sticky", EmbeddedProtocol.write(ConsumerProtocolSubscription.builder()
                .topics(List.of(topic)).ownedPartitions(List.of(
                        ConsumerProtocolSubscription.TopicPartition.builder().topic("orders").partitions(owned)
                                .build()))
                .build(), (short) 3)).joinWithId();
    }

    /** Joins and syncs in a consumer group, where neither waits. */
    ClassicConsumer rejoin() {
        participant.hears(join());
        return hears(participant.sync());
    }

    /** Sends SyncGroup as the leader, which assigns partitions to itself. */
    ClassicConsumer assignToItself(BufferSlice userData, Integer... partitions) {
        BufferSlice assignment = EmbeddedProtocol.write(ConsumerProtocolAssignment.builder().userData(userData)
                .assignedPartitions(List.of(ConsumerProtocolAssignment.TopicPartition.builder().topic("orders")
                        .partitions(List.of(partitions)).build()))
                .build(), (short) 3);
        return hears(participant.syncRaw(List.of(SyncGroupRequest.SyncGroupRequestAssignment.builder()
                .memberId(participant.memberId()).assignment(assignment).build()), "consumer", "cooperative-sticky"));
    }

    ClassicConsumer hears(RecordingReply<SyncGroupResponse> reply) {
        assigned = EmbeddedProtocol.assignment(reply.response().assignment()).assignedPartitions().stream()
                .flatMap(each -> each.partitions().stream()).toList();
        owned = Stream.concat(owned.stream(), assigned.stream()).distinct().toList();
        return this;
    }

    ClassicConsumer revoke() {
        owned = assigned;
        return this;
    }

    List<Integer> assigned() {
        return assigned;
    }
}
