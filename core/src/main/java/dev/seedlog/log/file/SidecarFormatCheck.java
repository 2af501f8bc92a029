package dev.seedlog.log.file;

import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects sidecar files that have an obsolete name or an unknown version, by throwing
 * {@link UnsupportedFormatException}. Ignoring such a file could lose records: for example, a controller that
 * overlooked its repair marker would vote with an incomplete log.
 *
 * <p>The check is read-only. It skips corrupt and unreadable files, which recovery handles later.
 */
public final class SidecarFormatCheck {

    private static final Logger LOGGER = LoggerFactory.getLogger(SidecarFormatCheck.class);
    /** The names and suffixes that only unreleased builds used. Never reuse them. */
    private static final List<String> OBSOLETE_NAMES = List.of(".seedlog_run", ".seedlog_epoch", ".seedlog_segments",
            ".seedlog_committed", ".seedlog_repair", ".seedlog_cut", ".seedlog_damaged");
    private static final List<SidecarFile> SIDECARS = List.of(SidecarFile.values());

    private SidecarFormatCheck() {
    }

    /** Checks a log directory and its partition directories, except for deleted and quarantined logs. */
    public static void checkLogDirectory(Disk disk, String directory) {
        for (DirectoryEntry entry : list(disk, directory)) {
            String name = entry.name();
            if (!entry.directory()) {
                checkFile(disk, directory, name);
            } else if (LogFileNames.partitionOf(name) != null || LogFileNames.copiedPartitionOf(name) != null) {
                checkPartitionDirectory(disk, directory + "/" + name);
            }
        }
    }

    public static void checkPartitionDirectory(Disk disk, String directory) {
        list(disk, directory).forEach(entry -> checkFile(disk, directory, entry.name()));
    }

    /** Checks only a file's name. Recovery repeats this check, in case a directory was unreadable at startup. */
    public static void checkName(String directory, String name) {
        int dot = name.lastIndexOf('.');
        if (dot >= 0 && OBSOLETE_NAMES.contains(name.substring(dot))) {
            throw new UnsupportedFormatException(directory + "/" + name + " was written by an unreleased Seedlog build,"
                    + " whose formats are not supported. Use that build to copy the records to a new cluster");
        }
    }

    private static void checkFile(Disk disk, String directory, String name) {
        checkName(directory, name);
        for (SidecarFile sidecar : SIDECARS) {
            if (sidecar.fileName().equals(name)) {
                checkVersion(disk, directory + "/" + name, sidecar);
            }
        }
    }

    private static void checkVersion(Disk disk, String path, SidecarFile sidecar) {
        try {
            byte[] bytes = SmallFiles.read(disk, path);
            if (bytes != null) {
                sidecar.decode(path, bytes);
            }
        } catch (CorruptFileException | DiskException e) {
            LOGGER.debug("Failed to check the format version of {}: {}", path, e.getMessage());
        }
    }

    private static List<DirectoryEntry> list(Disk disk, String directory) {
        try {
            return disk.list(directory);
        } catch (DiskException e) {
            LOGGER.debug("Failed to check the file formats in {}: {}", directory, e.getMessage());
            return List.of();
        }
    }
}
