package dev.seedlog.sim.fault;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.RandomSource;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.raft.message.MetadataPartition;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.CheckpointFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.disk.SimDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Permanently corrupts a node's metadata log files, and reports the node's progress in repairing them. */
public final class MetadataFiles {

    static final TopicPartition PARTITION = new TopicPartition(MetadataPartition.TOPIC,
            MetadataPartition.INDEX);
    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;

    private final SimDisk disk;
    private final String directory;

    /** Accesses the metadata log files in a host's log directory. */
    public MetadataFiles(SimDisk disk, String logDirectory) {
        this.disk = disk;
        this.directory = logDirectory + "/" + PARTITION;
    }

    /**
     * Flips a bit in a batch of a segment.
     *
     * @param belowOffset the batch starts below this offset
     * @return the name of the segment; null if there is no such batch
     */
    public @Nullable String corruptSegment(RandomSource random, long belowOffset) {
        return corruptOneOf(random, names(LogFileNames.LOG), belowOffset);
    }

    /** Flips a bit in the newest snapshot, and returns its name; null if there is none. */
    public @Nullable String corruptSnapshot(RandomSource random) {
        List<String> names = names(SnapshotId.SUFFIX);
        return corruptOneOf(random, names.subList(Math.max(0, names.size() - 1), names.size()), Long.MAX_VALUE);
    }

    /** A snapshot keeps its base offsets and leader epochs, because nothing reads them. */
    private @Nullable String corruptOneOf(RandomSource random, List<String> names, long belowOffset) {
        if (names.isEmpty()) {
            return null;
        }
        String name = names.get(random.nextInt(names.size()));
        byte[] content = disk.content(directory + "/" + name);
        List<Integer> positions = new ArrayList<>();
        BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(content), 0, content.length);
        while (cursor.next() == BatchCursor.Step.BATCH && cursor.batch().baseOffset() < belowOffset) {
            int sizeBytes = random.nextInt(2) == 0 ? RecordBatch.HEADER_SIZE_BYTES : cursor.batch().sizeBytes();
            int place = random.nextInt(sizeBytes);
            boolean isUnread = place < MAGIC_AT && name.endsWith(SnapshotId.SUFFIX);
            positions.add(cursor.batch().bufferOffset() + (isUnread ? LENGTH_AT + place % Integer.BYTES : place));
        }
        if (positions.isEmpty()) {
            return null;
        }
        disk.media().corrupt(directory + "/" + name, positions.get(random.nextInt(positions.size())),
                1 << random.nextInt(Byte.SIZE));
        return name;
    }

    /** The high watermark in the node's checkpoint, or 0. */
    long checkpointedHighWatermark() {
        return CheckpointFiles.offset(disk, directory, LogFileNames.HIGH_WATERMARKS, PARTITION);
    }

    /** Whether the node has started a repair and not completed it. */
    public boolean isUnderRepair() {
        return has(LogFileNames.METADATA_REPAIR);
    }

    /** Whether there is a file with this name. */
    public boolean has(String name) {
        return names(name).contains(name);
    }

    /** The number of corrupt files that the node has quarantined. */
    public long quarantine() {
        return names(LogFileNames.STRAY).stream().filter(name -> name.contains(".corrupt-")).count();
    }

    /** The content of all segments and snapshots in use, by name. */
    public Map<String, ByteBuffer> records() {
        Map<String, ByteBuffer> found = new TreeMap<>();
        for (String suffix : List.of(LogFileNames.LOG, SnapshotId.SUFFIX)) {
            names(suffix).forEach(name -> found.put(name, ByteBuffer.wrap(disk.content(directory + "/" + name))));
        }
        return found;
    }

    private List<String> names(String suffix) {
        return !disk.isDirectory(directory) ? List.of()
                : disk.names(directory, false).stream().filter(name -> name.endsWith(suffix)).sorted().toList();
    }

    /** Copies the log and {@code meta.properties} into a directory on a host whose process is stopped. */
    public void copyTo(SimWorld world, SimNode machine, String target) {
        backUp().copyTo(world, machine, target);
    }

    /** The log and {@code meta.properties} as they are now. */
    public MetadataBackup backUp() {
        String parent = directory.substring(0, directory.lastIndexOf('/'));
        Map<String, byte[]> files = new TreeMap<>();
        files.put(LogFileNames.META_PROPERTIES, disk.content(parent + "/" + LogFileNames.META_PROPERTIES));
        names("").forEach(name -> files.put(PARTITION + "/" + name, disk.content(directory + "/" + name)));
        return new MetadataBackup(files, ReplicaLog.read(disk, directory, Long.MAX_VALUE).endOffset());
    }

    /** Removes the log from the disk of a stopped node, if it is there. */
    public void lose() {
        if (disk.isDirectory(directory)) {
            disk.loseDirectory(directory);
        }
    }
}
