package dev.seedlog.node.tool;

import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.directory.DirectoryIdentity;
import dev.seedlog.log.directory.MetaProperties;
import dev.seedlog.log.file.CorruptFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's directories, as {@code kafka-storage info} reports it.
 *
 * @param directories the directories that exist, in alphabetical order
 * @param identity the identity of the first formatted directory; null if no directory is formatted
 * @param problems a message for each directory that is missing, unformatted or unreadable, or that belongs to another
 *     node or cluster
 */
public record StorageInfo(List<String> directories, @Nullable MetaProperties identity, List<String> problems) {

    /** Copies the lists. */
    public StorageInfo {
        directories = List.copyOf(directories);
        problems = List.copyOf(problems);
    }

    /** Reads the directories without modifying or locking them, so the node may be running. */
    public static StorageInfo read(Disk disk, NodeConfig config) {
        SortedSet<String> paths = new TreeSet<>(config.logDirs());
        paths.add(config.metadataLogDir());
        List<String> existing = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        MetaProperties first = null;
        for (String path : paths) {
            try {
                if (!disk.exists(path)) {
                    problems.add(path + " does not exist");
                    continue;
                }
                existing.add(path);
                MetaProperties found = DirectoryIdentity.read(disk, path);
                if (found == null) {
                    problems.add(path + " is not formatted.");
                    continue;
                }
                first = first == null ? found : first;
                new DirectoryIdentity(first.clusterId(), config.nodeId(), null).resolve(path, found);
            } catch (DiskException | CorruptFileException | IllegalStateException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new StorageInfo(existing, first, problems);
    }
}
