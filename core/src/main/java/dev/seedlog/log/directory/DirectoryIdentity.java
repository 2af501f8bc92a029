package dev.seedlog.log.directory;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import org.jspecify.annotations.Nullable;

/**
 * The expected owner of a log directory, used to validate or create the directory's {@code meta.properties}.
 *
 * @param clusterId the id of the cluster that the directory must belong to
 * @param nodeId the id of the node that the directory must belong to
 * @param newDirectoryId the directory id to assign if the directory does not have an id yet
 */
public record DirectoryIdentity(@Nullable String clusterId, int nodeId, @Nullable Uuid newDirectoryId) {

    /**
     * Reads {@code meta.properties} of a directory; null if it is not formatted.
     *
     * @throws CorruptFileException if the file is corrupt
     */
    public static @Nullable MetaProperties read(Disk disk, String directory) {
        String path = directory + "/" + LogFileNames.META_PROPERTIES;
        try {
            byte[] bytes = SmallFiles.read(disk, path);
            return bytes == null ? null : MetaProperties.decode(path, bytes);
        } catch (DiskException e) {
            throw e.kind() == DiskException.Kind.IO_ERROR
                    ? new DiskException(e.kind(), path, e.getMessage() + "; " + MetaProperties.ADVICE, e) : e;
        } catch (CorruptFileException e) {
            throw new CorruptFileException(path, e.problem() + "; " + MetaProperties.ADVICE);
        }
    }

    /** Whether the directory was formatted by a ZooKeeper-mode broker. */
    public static boolean isOfZooKeeper(Disk disk, String directory) {
        byte[] bytes = SmallFiles.read(disk, directory + "/" + LogFileNames.META_PROPERTIES);
        return bytes != null && MetaProperties.isOfZooKeeper(bytes);
    }

    /**
     * Validates a directory's existing properties and fills in any missing values.
     *
     * @param found the existing properties, or null if the directory is not formatted
     * @throws IllegalStateException if the directory belongs to another cluster or node
     */
    public MetaProperties resolve(String directory, @Nullable MetaProperties found) {
        if (found == null) {
            return new MetaProperties(clusterId, nodeId, newDirectoryId);
        }
        if (found.clusterId() != null && !found.clusterId().equals(clusterId)) {
            throw new IllegalStateException("log directory " + directory + " belongs to cluster " + found.clusterId()
                    + ", but this node belongs to cluster " + clusterId + "; " + MetaProperties.ADVICE);
        }
        if (found.nodeId() >= 0 && found.nodeId() != nodeId) {
            throw new IllegalStateException("log directory " + directory + " belongs to node " + found.nodeId()
                    + ", but this is node " + nodeId + "; " + MetaProperties.ADVICE);
        }
        return new MetaProperties(clusterId, nodeId,
                found.directoryId() == null ? newDirectoryId : found.directoryId());
    }
}
