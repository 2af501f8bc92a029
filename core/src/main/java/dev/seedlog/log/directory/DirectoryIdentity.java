package dev.seedlog.log.directory;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import org.jspecify.annotations.Nullable;

/**
 * The cluster and node that a log directory must belong to, and the id for an unformatted one.
 *
 * @param clusterId the cluster
 * @param nodeId the node
 * @param newDirectoryId the id of a directory that has none yet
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

    /** Whether a broker with ZooKeeper has formatted a directory. */
    public static boolean isOfZooKeeper(Disk disk, String directory) {
        byte[] bytes = SmallFiles.read(disk, directory + "/" + LogFileNames.META_PROPERTIES);
        return bytes != null && MetaProperties.isOfZooKeeper(bytes);
    }

    /**
     * Returns the properties for a directory.
     *
     * @param found its current properties
     * @throws IllegalStateException if it belongs to another cluster or node
     */
    public MetaProperties resolve(String directory, @Nullable MetaProperties found) {
        if (found == null) {
            return new MetaProperties(clusterId, nodeId, newDirectoryId);
        }
        if (found.clusterId() != null && !found.clusterId().equals(clusterId)) {
            throw new IllegalStateException("log directory " + directory + " belongs to cluster " + found.clusterId()
                    + ", but this node is of cluster " + clusterId + "; " + MetaProperties.ADVICE);
        }
        if (found.nodeId() >= 0 && found.nodeId() != nodeId) {
            throw new IllegalStateException("log directory " + directory + " belongs to node " + found.nodeId()
                    + ", but this is node " + nodeId + "; " + MetaProperties.ADVICE);
        }
        return new MetaProperties(clusterId, nodeId,
                found.directoryId() == null ? newDirectoryId : found.directoryId());
    }
}
