package dev.seedlog.controller.plan;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.SeededRandom;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.metadata.storage.DiskCapacity;
import dev.seedlog.wire.IntList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.pcollections.TreePMap;

/** A cluster as the planner's input, to which a plan can be applied. */
final class PlannedCluster {
    static final long MIB = 1L << 20;

    private final Map<Integer, BrokerCapacity> brokers = new TreeMap<>();
    private final Map<TopicPartitionId, PartitionImage> partitions = new TreeMap<>();
    private final Map<TopicPartitionId, Long> sizes = new LinkedHashMap<>();
    private Goals goals = new Goals(Goals.Scope.EVERYTHING, Map.of(), Map.of());
    private int topics;
    private int silent = -1;

    /** Brokers with racks of different sizes, unequal loads, and some that are closed, leave or have small disks. */
    static PlannedCluster random(long seed) {
        SeededRandom random = new SeededRandom(seed);
        PlannedCluster cluster = new PlannedCluster();
        int count = 2 + random.nextInt(9);
        int racks = 1 + random.nextInt(4);
        for (int id = 0; id < count; id++) {
            Availability availability = Availability.values()[random.nextInt(4) == 0 ? random.nextInt(4) : 0];
            cluster.brokers.put(id, new BrokerCapacity(id, "r" + random.nextInt(racks), availability,
                    random.nextInt(8) == 0 ? 5 + random.nextInt(20) : Long.MAX_VALUE, 0,
                    random.nextInt(4) == 0 ? random.nextInt(4_000) * MIB : BrokerCapacity.UNKNOWN_BYTES, List.of()));
        }
        for (int topic = random.nextInt(8); topic >= 0; topic--) {
            int used = 1 + random.nextInt(count);
            int factor = 1 + random.nextInt(Math.min(4, used));
            int maxMib = 1 << random.nextInt(10);
            cluster.topic(1 + random.nextInt(20), any -> random.nextInt(maxMib) * MIB, any -> IntList.of(
                    IntStream.generate(() -> random.nextInt(used)).distinct().limit(factor).toArray()));
        }
        return cluster;
    }

    PlannedCluster broker(int id, String rack) {
        return broker(id, rack, Availability.OPEN, BrokerCapacity.UNKNOWN_BYTES);
    }

    PlannedCluster broker(int id, String rack, Availability availability, long maxBytes) {
        brokers.put(id, new BrokerCapacity(id, rack, availability, Long.MAX_VALUE, 0, maxBytes, List.of()));
        return this;
    }

    PlannedCluster broker(int id, List<DiskCapacity> disks) {
        brokers.put(id, new BrokerCapacity(id, "", Availability.OPEN, Long.MAX_VALUE, 0,
                disks.stream().mapToLong(DiskCapacity::headroomBytes).sum(), disks));
        return this;
    }

    /** Brokers 0 to {@code count - 1}, dealt out to the racks. */
    PlannedCluster brokers(int count, int racks) {
        IntStream.range(0, count).forEach(id -> broker(id, "r" + id % racks));
        return this;
    }

    /** Adds the topic {@code t0}, {@code t1} and so on. */
    PlannedCluster topic(int count, IntFunction<Long> sizeBytes, IntFunction<IntList> replicas) {
        for (int number = 0; number < count; number++) {
            set(id(topics, number), replicas.apply(number));
            sizes.put(id(topics, number), sizeBytes.apply(number));
        }
        topics++;
        return this;
    }

    /** A broker that reports no sizes, as Kafka's. */
    PlannedCluster silent(int id) {
        silent = id;
        return this;
    }

    PlannedCluster goals(Goals wanted) {
        goals = wanted;
        return this;
    }

    static TopicPartitionId id(int topic, int partition) {
        return new TopicPartitionId(new Uuid(1, topic), partition);
    }

    void set(TopicPartitionId id, IntList replicas) {
        set(id, PartitionImage.created(ReplicaAssignment.of(replicas, List.of()), replicas));
    }

    void set(TopicPartitionId id, PartitionImage partition) {
        partitions.put(id, partition);
    }

    Planner planner() {
        Map<Uuid, TopicImage> byId = new TreeMap<>();
        Map<Integer, Long> used = new TreeMap<>();
        partitions.forEach((id, partition) -> {
            TopicImage topic = byId.getOrDefault(id.topicId(),
                    new TopicImage("t" + byId.size(), id.topicId(), TreePMap.empty()));
            byId.put(id.topicId(),
                    new TopicImage(topic.name(), topic.id(), topic.partitions().plus(id.partitionId(), partition)));
            partition.replicas().forEach(broker -> used.merge(broker, sizes.get(id), Long::sum));
        });
        return new Planner(new TopicsImage(TreePMap.from(byId), TreePMap.empty()),
                brokers.values().stream().map(each -> new BrokerCapacity(each.id(), each.rack(), each.availability(),
                        each.maxReplicas(), used.getOrDefault(each.id(), 0L), each.maxBytes(), each.disks())).toList(),
                new ReportedSizes(), goals, Set.of());
    }

    private final class ReportedSizes implements LogSizes {
        @Override
        public long sizeBytes(int brokerId, TopicPartitionId partition) {
            return isKnown(brokerId) ? sizes.get(partition) : 0;
        }

        @Override
        public boolean isKnown(int brokerId) {
            return brokerId != silent;
        }
    }

    ReassignmentPlan plan() {
        return planner().advance(Long.MAX_VALUE);
    }

    /** Plans, and carries the plan out. */
    ReassignmentPlan balance() {
        ReassignmentPlan plan = plan();
        plan.moves().forEach(move -> set(move.id(), move.to()));
        return plan;
    }

    BrokerCapacity broker(int id) {
        return brokers.get(id);
    }

    long racksOf(List<Integer> replicas) {
        return replicas.stream().map(id -> brokers.get(id).rack()).distinct().count();
    }
}
