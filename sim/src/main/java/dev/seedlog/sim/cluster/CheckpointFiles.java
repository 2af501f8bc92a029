package dev.seedlog.sim.cluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.OffsetCheckpoint;
import dev.seedlog.simworld.disk.SimDisk;

/** Reads the offset checkpoints of log directories on simulated disks. */
public final class CheckpointFiles {

    private CheckpointFiles() {
    }

    /** The offset of a partition in a checkpoint of its log directory; 0 if there is none. */
    public static long offset(SimDisk disk, String directory, String name, TopicPartition partition) {
        String parent = directory.substring(0, directory.lastIndexOf('/'));
        if (!disk.names(parent, false).contains(name)) {
            return 0;
        }
        try {
            return OffsetCheckpoint.decode(name, disk.content(parent + "/" + name)).getOrDefault(partition, 0L);
        } catch (CorruptFileException e) {
            return 0;
        }
    }
}
