package dev.seedlog.node.shard;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.storage.ReplicaLogEnd;
import dev.seedlog.replica.repair.PeerLogs;
import dev.seedlog.replica.repair.PeerLogs.PartitionInEpoch;
import dev.seedlog.replica.report.ReplicaRequests;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.KafkaLogEndsField;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reports log end offsets to the controller on behalf of the Apache Kafka brokers in a mixed cluster.
 *
 * <p>When a partition needs unclean recovery, the controller compares the replicas' logs before electing a leader.
 * Kafka brokers never report their log ends. Electing a leader without their reports could truncate the only intact
 * replica, while waiting for the reports would block forever. Each Seedlog broker therefore queries the Kafka brokers
 * once a second ({@link LogEndQuery}) and forwards the results.
 */
final class KafkaLogEnds {

    private static final long INTERVAL_NANOS = Nanos.ofSeconds(1);
    /** Partitions beyond this limit are queried later, once the earlier partitions have elected leaders. */
    private static final int MAX_PARTITIONS_IN_REQUEST = 1_000;

    private final boolean isFirstShard;
    private final int brokerId;
    private final MetadataView metadata;
    private final PeerLogs peers;
    private final ReplicaRequests controller;
    private final Timer timer;
    private final Set<Integer> askedBrokers = new TreeSet<>();

    KafkaLogEnds(ShardEnv env, int brokerId, MetadataView metadata, PeerLogs peers,
            ReplicaRequests controller) {
        this.isFirstShard = env.shards().self() == 0;
        this.brokerId = brokerId;
        this.metadata = metadata;
        this.peers = peers;
        this.controller = controller;
        this.timer = env.timers().create("log ends of Kafka", this::askAll);
    }

    /**
     * Schedules a scan for partitions that need unclean recovery, if the cluster has an active Kafka broker. Only the
     * node's first shard runs the scan.
     */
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
        Map<Integer, List<PartitionInEpoch>> byBroker = new TreeMap<>();
        for (TopicImage topic : metadata.image().topics().byId().values()) {
            topic.partitions().forEach((number, partition) -> {
                if (partition.needsLogEnds()) {
                    var awaited =
                            new PartitionInEpoch(new TopicPartition(topic.name(), number), topic.id(),
                                    partition.leaderEpoch());
                    partition.replicas()
                            .forEach(id -> byBroker.computeIfAbsent(id, any -> new ArrayList<>()).add(awaited));
                }
            });
        }
        kafkaBrokers().forEach(broker -> ask(broker, byBroker.getOrDefault(broker.id(), List.of())));
    }

    private void ask(BrokerImage broker, List<PartitionInEpoch> all) {
        if (all.isEmpty()) {
            return;
        }
        schedule();
        if (askedBrokers.add(broker.id())) {
            peers.findEnds(broker.id(), all.subList(0, Math.min(all.size(), MAX_PARTITIONS_IN_REQUEST)),
                    ends -> report(broker, ends));
        }
    }

    private void report(BrokerImage broker, Map<PartitionInEpoch, ReplicaLogEnd> ends) {
        if (ends.isEmpty()) {
            askedBrokers.remove(broker.id());
            return;
        }
        List<KafkaLogEndsField.Entry> logs = new ArrayList<>();
        ends.forEach((partition, end) -> logs.add(new KafkaLogEndsField.Entry(partition.topicId(),
                partition.name().partition(), end.leaderEpoch(), end.lastEpoch(), end.endOffset(),
                end.highWatermark())));
        controller.assignDirectories(AssignReplicasToDirsRequest.builder().brokerId(brokerId)
                .brokerEpoch(metadata.image().cluster().brokerEpoch(brokerId))
                .unknownTaggedFields(Extension.fields(new KafkaLogEndsField(broker.id(), broker.epoch(), logs)))
                .build(),
                Reply.of(response -> askedBrokers.remove(broker.id()), rejection -> askedBrokers.remove(broker.id())));
    }
}
