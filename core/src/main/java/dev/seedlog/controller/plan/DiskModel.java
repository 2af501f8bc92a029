package dev.seedlog.controller.plan;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reassignment planner's model of a broker's individual disks. A replica must fit on a single disk, and is assumed
 * to go to the disk with the most headroom (see {@code DiskCapacity}). A broker with one disk needs no such model.
 */
final class DiskModel {
    private final BrokerCapacity broker;
    private final long[] headroomBytes;
    private final Map<Uuid, Integer> diskByDirectory = new TreeMap<>();
    /** The predicted disks of the new replicas whose log directory is not in the metadata yet. */
    private final Map<TopicPartitionId, Integer> predicted = new TreeMap<>();

    DiskModel(BrokerCapacity broker) {
        this.broker = broker;
        headroomBytes = broker.disks().stream().mapToLong(each -> each.headroomBytes() + each.deletedBytes()).toArray();
        for (int disk = 0; disk < headroomBytes.length; disk++) {
            for (Uuid directory : broker.disks().get(disk).directories()) {
                diskByDirectory.put(directory, disk);
            }
        }
    }

    boolean hasSpaceFor(long bytes) {
        return broker.fitsOnDisks(bytes, headroomBytes);
    }

    /** Takes space for a replica; a negative number frees space, unless the replica's disk is unknown. */
    void use(PartitionModel partition, long bytes) {
        if (headroomBytes.length < 2) {
            return;
        }
        Integer disk = diskByDirectory.get(partition.image().directoryOf(broker.id()));
        if (disk == null) {
            disk = bytes > 0 ? predicted.computeIfAbsent(partition.id(), any -> bestDisk())
                    : predicted.remove(partition.id());
        }
        if (disk != null) {
            headroomBytes[disk] -= bytes;
        }
    }

    private int bestDisk() {
        int best = 0;
        for (int disk = 1; disk < headroomBytes.length; disk++) {
            best = headroomBytes[disk] > headroomBytes[best] ? disk : best;
        }
        return best;
    }
}
