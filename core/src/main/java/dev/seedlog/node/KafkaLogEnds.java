package dev.seedlog.node;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.forwarding.BrokerRequests;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.replica.ReplicaRequests;
import dev.seedlog.server.partition.ListOffsetsHandler;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.KafkaLogEndsField;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import dev.seedlog.wire.message.ListOffsetsRequest;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import dev.seedlog.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import dev.seedlog.wire.message.ListOffsetsResponse;
import dev.seedlog.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reports the log ends of Kafka's brokers to the controller, for partitions that wait for a comparison of their logs.
 *
 * <p>Kafka never sends such a report. An election without it could truncate the only whole copy, and waiting for it
 * would never end. But Kafka serves ListOffsets from any replica if the sender has the debugging id. So each Seedlog
 * broker asks once a second, and passes the result on.
 *
 * <p>Kafka does not reveal the leader epoch of its last record. That of the record with the highest timestamp stands in
 * for it. It is never too high, so a stale tail on Kafka's side does not win.
 */
final class KafkaLogEnds {

    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);
    private static final long TIMEOUT_MS = 10_000;
    /** The first version with {@link ListOffsetsHandler#MAX_TIMESTAMP}, of Kafka 3.0. */
    private static final short VERSION = 7;
    /** Each election makes room for the next partition. */
    private static final int MAX_PARTITIONS_IN_REQUEST = 1_000;

    private final boolean isFirstShard;
    private final int brokerId;
    private final MetadataView metadata;
    private final BrokerRequests brokers;
    private final ReplicaRequests controller;
    private final Timer timer;
    private final Set<Integer> askedBrokers = new TreeSet<>();

    /** A partition that waits in a leader epoch. */
    private record Awaited(TopicPartition name, Uuid topicId, int leaderEpoch) {
    }

    KafkaLogEnds(ShardEnv env, int brokerId, MetadataView metadata, BrokerRequests brokers,
            ReplicaRequests controller) {
        this.isFirstShard = env.shards().self() == 0;
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.brokers = brokers;
        this.controller = controller;
        this.timer = env.timers().create("log ends of Kafka", this::askAll);
    }

    /** Looks for waiting partitions soon, if the cluster has a Kafka broker. One shard does so for the node. */
    void schedule() {
        if (isFirstShard && !timer.armed() && kafkaBrokers().findAny().isPresent()) {
            timer.startIn(INTERVAL_NANOS);
        }
    }

    void stop() {
        timer.stop();
    }

    private Stream<BrokerImage> kafkaBrokers() {
        return metadata.image().cluster().brokers().values().stream()
                .filter(broker -> broker.isActive() && !broker.isSeedlog());
    }

    private void askAll() {
        Map<Integer, List<Awaited>> byBroker = new TreeMap<>();
        for (TopicImage topic : metadata.image().topics().byId().values()) {
            topic.partitions().forEach((number, partition) -> {
                if (partition.needsUncleanRecovery()) {
                    var awaited =
                            new Awaited(new TopicPartition(topic.name(), number), topic.id(), partition.leaderEpoch());
                    partition.replicas()
                            .forEach(id -> byBroker.computeIfAbsent(id, any -> new ArrayList<>()).add(awaited));
                }
            });
        }
        kafkaBrokers().forEach(broker -> ask(broker, byBroker.getOrDefault(broker.id(), List.of())));
    }

    private void ask(BrokerImage broker, List<Awaited> all) {
        if (all.isEmpty()) {
            return;
        }
        schedule();
        if (askedBrokers.add(broker.id())) {
            List<Awaited> some = all.subList(0, Math.min(all.size(), MAX_PARTITIONS_IN_REQUEST));
            list(broker, some, ListOffsetsHandler.MAX_TIMESTAMP,
                    newest -> list(broker, some, ListOffsetsHandler.LATEST,
                            ends -> report(broker, some, newest, ends)));
        }
    }

    /** Passes on the responses without an error. The leader epoch ensures that the replica has stopped fetching. */
    private void list(BrokerImage broker, List<Awaited> partitions, long timestamp,
            Consumer<Map<TopicPartition, ListOffsetsPartitionResponse>> next) {
        Map<String, List<ListOffsetsPartition>> byTopic = new TreeMap<>();
        partitions.forEach(each -> byTopic.computeIfAbsent(each.name.topic(), any -> new ArrayList<>())
                .add(ListOffsetsPartition.builder().partitionIndex(each.name.partition())
                        .currentLeaderEpoch(each.leaderEpoch).timestamp(timestamp).build()));
        ListOffsetsRequest request = ListOffsetsRequest.builder().replicaId(ListOffsetsHandler.DEBUGGING_REPLICA_ID)
                .topics(byTopic.entrySet().stream()
                        .map(topic -> ListOffsetsTopic.builder().name(topic.getKey()).partitions(topic.getValue())
                                .build())
                        .toList())
                .build();
        brokers.send(broker.id(), Api.LIST_OFFSETS, VERSION, request, ListOffsetsResponse::read, TIMEOUT_MS,
                then(broker, response -> next.accept(successes(response))));
    }

    private static Map<TopicPartition, ListOffsetsPartitionResponse> successes(ListOffsetsResponse response) {
        Map<TopicPartition, ListOffsetsPartitionResponse> found = new TreeMap<>();
        response.topics().forEach(topic -> topic.partitions().stream()
                .filter(partition -> partition.errorCode() == ErrorCode.NONE.code())
                .forEach(each -> found.put(new TopicPartition(topic.name(), each.partitionIndex()), each)));
        return found;
    }

    private void report(BrokerImage broker, List<Awaited> partitions,
            Map<TopicPartition, ListOffsetsPartitionResponse> newest,
            Map<TopicPartition, ListOffsetsPartitionResponse> ends) {
        List<KafkaLogEndsField.Entry> logs = new ArrayList<>();
        for (Awaited each : partitions) {
            ListOffsetsPartitionResponse record = newest.get(each.name);
            ListOffsetsPartitionResponse end = ends.get(each.name);
            if (record != null && end != null) {
                logs.add(new KafkaLogEndsField.Entry(each.topicId, each.name.partition(), each.leaderEpoch,
                        record.leaderEpoch(), end.offset()));
            }
        }
        controller.assignDirectories(AssignReplicasToDirsRequest.builder().brokerId(brokerId)
                .brokerEpoch(metadata.image().cluster().brokerEpoch(brokerId))
                .unknownTaggedFields(Extension.fields(new KafkaLogEndsField(broker.id(), broker.epoch(), logs)))
                .build(), then(broker, response -> askedBrokers.remove(broker.id())));
    }

    /** A reply that continues with the next step. After a failure, the timer starts over. */
    private <A> Reply<A> then(BrokerImage broker, Consumer<A> next) {
        return new Reply<>() {
            @Override
            public void respond(A response) {
                next.accept(response);
            }

            @Override
            public void reject(Rejection rejection) {
                askedBrokers.remove(broker.id());
            }
        };
    }
}
