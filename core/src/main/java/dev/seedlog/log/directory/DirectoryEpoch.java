package dev.seedlog.log.directory;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.DirectoryHealth;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFile;
import dev.seedlog.log.file.SmallFiles;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains {@code .seedlog_directory_epoch}, a counter used to detect that a log directory was restored from a backup.
 * The counter keeps increasing while a broker uses the directory, and the controller records it, so a restored
 * directory has a lower value than the controller expects. Without the counter, a backup taken from a running broker
 * would be indistinguishable from the directory of a crashed broker.
 */
public final class DirectoryEpoch {

    private static final Logger LOGGER = LoggerFactory.getLogger(DirectoryEpoch.class);
    private static final String WRITING = "writing the directory's epoch";

    private final Disk disk;
    private final DirectoryHealth health;
    private long value;
    private @Nullable FileReplacement writing;

    DirectoryEpoch(Disk disk, DirectoryHealth health) {
        this.disk = disk;
        this.health = health;
    }

    /** Parses the epoch from the file contents. Returns 0 if the file is missing or corrupt. */
    public static long decode(String path, byte @Nullable [] bytes) {
        try {
            return bytes == null ? 0
                    : CheckpointText.number(path, SidecarFile.DIRECTORY_EPOCH.decodeText(path, bytes).strip());
        } catch (CorruptFileException e) {
            LOGGER.warn("{}; treating the directory as restored from a backup", e.getMessage());
            return 0;
        }
    }

    static byte[] encode(long epoch) {
        return SidecarFile.DIRECTORY_EPOCH.encodeText(epoch + "\n");
    }

    void load() {
        String path = health.directory() + "/" + LogFileNames.DIRECTORY_EPOCH;
        value = decode(path, SmallFiles.read(disk, path));
    }

    /** The last epoch that was read or flushed. */
    public long value() {
        return value;
    }

    /**
     * Increments and persists the epoch, unless a write is in progress. {@code onFlushed} is not called if the disk
     * fails.
     */
    public void advance(Runnable onFlushed) {
        if (writing != null && !writing.isComplete()) {
            return;
        }
        byte[] bytes = encode(value + 1);
        try {
            writing = FileReplacement.inBackground(disk, health.directory(), LogFileNames.DIRECTORY_EPOCH, bytes,
                    failure -> {
                        if (failure != null) {
                            health.fail(WRITING, failure);
                        } else {
                            value++;
                            onFlushed.run();
                        }
                    });
        } catch (DiskException e) {
            health.fail(WRITING, e);
        }
    }

    /** Abandons a running write, because the directory is being closed. */
    void abandon() {
        if (writing != null) {
            writing.abandon();
        }
    }
}
