package dev.seedlog.log.directory;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.record.OldMessages;
import dev.seedlog.record.RecordBatch;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Scans a log directory for topics that contain legacy message formats ({@link OldMessages}), which recovery would
 * mistake for corruption. The scan is read-only. A topic's message format is only ever upgraded, so checking the start
 * of each segment is sufficient.
 */
public final class OldFormatSearch {

    /** A larger message length is treated as corruption. Kafka's default maximum request size is 100 MiB. */
    private static final int MAX_MESSAGE_BYTES = 100 * 1024 * 1024;

    private final Disk disk;
    private final Consumer<DiskException> onUnreadable;
    private final SortedMap<String, String> found = new TreeMap<>();

    /** Creates a search that reports disk errors and continues. Files deleted by a running node are ignored. */
    public OldFormatSearch(Disk disk, Consumer<DiskException> onUnreadable) {
        this.disk = disk;
        this.onUnreadable = onUnreadable;
    }

    /** Maps each affected topic to the path of one segment that uses a legacy format. */
    public SortedMap<String, String> found() {
        return found;
    }

    /** Searches a directory, unless Seedlog has used it last. */
    public void search(String logDirectory) {
        tryTo(() -> {
            if (isOurs(logDirectory, LogFileNames.RECOVERY_POINTS)
                    && isOurs(logDirectory, LogFileNames.HIGH_WATERMARKS)) {
                return;
            }
            for (DirectoryEntry entry : disk.list(logDirectory)) {
                TopicPartition partition = LogFileNames.partitionOf(entry.name());
                if (entry.directory() && partition != null && !partition.isMetadata()) {
                    tryTo(() -> searchLog(partition.topic(), logDirectory + "/" + entry.name()));
                }
            }
        });
    }

    private boolean isOurs(String logDirectory, String checkpoint) {
        byte[] bytes = SmallFiles.read(disk, logDirectory + "/" + checkpoint);
        return bytes != null && CheckpointText.hasChecksum(bytes);
    }

    private void searchLog(String topic, String directory) {
        for (DirectoryEntry entry : disk.list(directory)) {
            if (entry.name().endsWith(LogFileNames.LOG) && !found.containsKey(topic)) {
                tryTo(() -> searchSegment(topic, directory + "/" + entry.name()));
            }
        }
    }

    private void searchSegment(String topic, String path) {
        DiskFile file = disk.open(path, OpenMode.READ);
        try {
            long sizeBytes = OldMessages.declaredSizeBytes(readStart(file, RecordBatch.SIZE_UP_TO_MAGIC_BYTES));
            if (sizeBytes > 0 && sizeBytes <= Math.min(file.size(), MAX_MESSAGE_BYTES)
                    && OldMessages.isAtStartOf(readStart(file, (int) sizeBytes))) {
                found.put(topic, path);
            }
        } finally {
            file.close();
        }
    }

    private static BufferSlice readStart(DiskFile file, int lengthBytes) {
        byte[] bytes = new byte[lengthBytes];
        return BufferSlice.of(bytes).slice(0, file.read(0, new UnsafeBuffer(bytes), 0, lengthBytes));
    }

    private void tryTo(Runnable step) {
        try {
            step.run();
        } catch (DiskException e) {
            if (e.kind() != DiskException.Kind.NOT_FOUND) {
                onUnreadable.accept(e);
            }
        }
    }
}
