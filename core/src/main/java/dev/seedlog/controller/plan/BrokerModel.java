package dev.seedlog.controller.plan;

import org.agrona.collections.Int2IntHashMap;

/** The reassignment planner's model of a broker, with its load after the reassignments planned so far. */
final class BrokerModel {
    private final BrokerCapacity capacity;
    private final int index;
    private final int rack;
    private final DiskModel disks;
    private final Int2IntHashMap replicasByTopic = new Int2IntHashMap(0);
    private final Int2IntHashMap leadersByTopic = new Int2IntHashMap(0);
    private int replicas;
    private int leaders;
    private long sizeBytes;
    private long usedBytes;

    /**
     * @param index the position among all brokers
     * @param rack a number that the brokers of a rack share
     */
    BrokerModel(BrokerCapacity capacity, int index, int rack) {
        this.capacity = capacity;
        this.index = index;
        this.rack = rack;
        this.disks = new DiskModel(capacity);
        this.usedBytes = capacity.usedBytes();
    }

    int id() {
        return capacity.id();
    }

    int index() {
        return index;
    }

    int rack() {
        return rack;
    }

    BrokerCapacity capacity() {
        return capacity;
    }

    boolean isOpen() {
        return capacity.availability() == Availability.OPEN;
    }

    boolean isEmptied() {
        return capacity.availability().isEmptied();
    }

    int replicas() {
        return replicas;
    }

    int replicasOf(int topic) {
        return replicasByTopic.get(topic);
    }

    int leaders() {
        return leaders;
    }

    int leadersOf(int topic) {
        return leadersByTopic.get(topic);
    }

    /** The total size of the broker's replicas. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** The disk space left below the broker's usage limit; negative if the broker exceeds the limit. */
    long headroomBytes() {
        return capacity.maxBytes() - usedBytes;
    }

    boolean hasSpaceFor(long bytes) {
        return replicas < capacity.maxReplicas() && bytes <= headroomBytes() && disks.hasSpaceFor(bytes);
    }

    ReassignmentPlan.Load load() {
        return new ReassignmentPlan.Load(replicas, leaders, sizeBytes);
    }

    /** @param sign 1 for a replica that the broker gets, -1 for one that it loses */
    void countReplica(PartitionModel partition, int sign) {
        add(replicasByTopic, partition.topic(), sign);
        replicas += sign;
        sizeBytes += sign * partition.sizeBytes();
    }

    void countLeader(PartitionModel partition, int sign) {
        add(leadersByTopic, partition.topic(), sign);
        leaders += sign;
    }

    /** Accounts for the disk space that a replica uses. A negative size frees space. */
    void use(PartitionModel partition, long bytes) {
        disks.use(partition, bytes);
        usedBytes += bytes;
    }

    private static void add(Int2IntHashMap counts, int topic, int sign) {
        int count = counts.get(topic) + sign;
        if (count == 0) {
            counts.remove(topic);
        } else {
            counts.put(topic, count);
        }
    }
}
