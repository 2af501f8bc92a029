package dev.seedlog.sim.cluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.DamageMarker;
import dev.seedlog.simworld.SimDisk;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds damage in the logs on simulated disks: the bytes that a fault has changed, and what the broker has noticed. */
public final class DamagedFiles {

    private DamagedFiles() {
    }

    /** Whether the broker has marked a log as damaged. The directory may be null. */
    public static boolean isMarked(SimDisk disk, @Nullable String directory) {
        return directory != null && disk.names(directory, false).stream().map(DamageMarker::of)
                .anyMatch(marker -> marker != null && !marker.equals(DamageMarker.INCOMPLETE));
    }

    /** Whether a broker's log of a partition has damaged bytes, or is marked as damaged. */
    public static boolean isDamaged(ServerNode server, TopicPartition partition) {
        SimDisk disk = server.node().disk();
        String directory = server.directoryOf(partition);
        return isMarked(disk, directory) || directory != null && ReplicaLog.segments(disk, directory).stream()
                .anyMatch(name -> disk.isDamaged(directory + "/" + name));
    }

    /** All replicas with damage. */
    public static List<String> damagedReplicas(ServerCluster cluster) {
        List<String> damaged = new ArrayList<>();
        cluster.metadata().newest().topics().byId().values().forEach(topic -> topic.partitions().forEach(
                (number, assigned) -> {
                    TopicPartition partition = new TopicPartition(topic.name(), number);
                    assigned.replicas().stream().flatMap(broker -> cluster.broker(broker).stream())
                            .filter(server -> isDamaged(server, partition))
                            .forEach(server -> damaged.add(partition + " of broker " + server.id()));
                }));
        return damaged;
    }
}
