package dev.seedlog.log;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.StrayFiles;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Measures the set-aside bytes that belong to no replica, once a minute: whole logs, and files of the metadata log if
 * it is in a log directory. They are never deleted.
 */
final class SetAsideDirectories {

    private static final long INTERVAL_NANOS = Nanos.ofSeconds(60);

    private final Disk disk;
    private final List<String> logDirectories;
    private final Timer timer;
    private final ArrayDeque<String> left = new ArrayDeque<>();
    private long measuredBytes;
    private long sizeBytes;

    SetAsideDirectories(ShardEnv env, List<String> logDirectories) {
        this.disk = env.disk();
        this.logDirectories = logDirectories;
        this.timer = env.timers().create("set-aside directories", this::advance);
    }

    void start() {
        if (!logDirectories.isEmpty()) {
            timer.startIn(0);
        }
    }

    void stop() {
        timer.stop();
    }

    /** The result of the last complete measurement. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** Measures one directory in each turn, because a broker may have set thousands aside. */
    private void advance() {
        String directory = left.poll();
        if (directory == null) {
            measuredBytes = 0;
            logDirectories.forEach(this::list);
        } else {
            measuredBytes += StrayFiles.sum(StrayFiles.sizes(disk, directory,
                    name -> directory.endsWith(LogFileNames.STRAY) || name.endsWith(LogFileNames.STRAY)));
        }
        if (left.isEmpty()) {
            sizeBytes = measuredBytes;
        }
        timer.startIn(left.isEmpty() ? INTERVAL_NANOS : 0);
    }

    private void list(String logDirectory) {
        for (DirectoryEntry entry : StrayFiles.list(disk, logDirectory)) {
            TopicPartition partition = LogFileNames.partitionOf(entry.name());
            if (entry.directory()
                    && (entry.name().endsWith(LogFileNames.STRAY) || partition != null && partition.isMetadata())) {
                left.add(logDirectory + "/" + entry.name());
            }
        }
    }
}
