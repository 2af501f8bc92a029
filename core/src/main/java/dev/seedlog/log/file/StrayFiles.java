package dev.seedlog.log.file;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.DiskFile;
import dev.seedlog.env.OpenMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the disk space used by quarantined files: log data that is no longer served but is kept for the operator.
 * Unreadable files are skipped, because an operator may delete them at any time.
 */
public final class StrayFiles {

    private static final Logger LOGGER = LoggerFactory.getLogger(StrayFiles.class);

    private StrayFiles() {
    }

    /** The entries of a directory; none if it cannot be read. */
    public static List<DirectoryEntry> list(Disk disk, String directory) {
        try {
            return disk.list(directory);
        } catch (DiskException e) {
            LOGGER.debug("Failed to list {}: {}", directory, e.getMessage());
            return List.of();
        }
    }

    /** The sizes of the selected files in a directory, by name. */
    public static Map<String, Long> sizes(Disk disk, String directory, Predicate<String> isSelected) {
        Map<String, Long> sizes = new TreeMap<>();
        for (DirectoryEntry entry : list(disk, directory)) {
            if (!entry.directory() && isSelected.test(entry.name())) {
                try {
                    sizes.put(entry.name(), sizeOf(disk, directory + "/" + entry.name()));
                } catch (DiskException e) {
                    LOGGER.debug("Failed to read the size of {}/{}: {}", directory, entry.name(), e.getMessage());
                }
            }
        }
        return sizes;
    }

    /** Adds up the result of {@link #sizes}. */
    public static long sum(Map<String, Long> sizes) {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long sizeOf(Disk disk, String path) {
        DiskFile file = disk.open(path, OpenMode.READ);
        try {
            return file.size();
        } finally {
            file.close();
        }
    }
}
