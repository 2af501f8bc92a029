package dev.seedlog.log.directory;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.DirectoryEntry;
import dev.seedlog.env.Disk;
import dev.seedlog.log.file.LogFileNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The partition directories found in a log directory when it was opened. */
final class PartitionDirectories {

    private static final Logger LOGGER = LoggerFactory.getLogger(PartitionDirectories.class);

    private final String path;
    private final SortedMap<TopicPartition, String> names = new TreeMap<>();
    /** The directories that an earlier process renamed for deletion. */
    private final List<String> deleted = new ArrayList<>();
    /** The partitions whose directories an earlier process renamed for deletion or quarantine. */
    private final Set<String> renamed = new TreeSet<>();

    private PartitionDirectories(String path) {
        this.path = path;
    }

    /** Lists the log directory at {@code path}. */
    static PartitionDirectories list(Disk disk, String path) {
        PartitionDirectories found = new PartitionDirectories(path);
        List<String> copies = new ArrayList<>();
        for (DirectoryEntry entry : disk.list(path)) {
            String name = entry.name();
            if (entry.directory() && name.endsWith(LogFileNames.FUTURE_DIRECTORY)) {
                copies.add(name);
            } else if (entry.directory()) {
                found.add(name);
            }
        }
        copies.forEach(found::addCopy);
        return found;
    }

    private void add(String name) {
        TopicPartition partition = LogFileNames.partitionOf(name);
        if (name.endsWith(LogFileNames.DELETE_DIRECTORY) || name.endsWith(LogFileNames.STRAY)) {
            renamed.add(LogFileNames.formerName(name));
        }
        if (name.endsWith(LogFileNames.DELETE_DIRECTORY)) {
            deleted.add(path + "/" + name);
        } else if (partition != null) {
            names.put(partition, name);
        } else if (name.endsWith(LogFileNames.STRAY)) {
            LOGGER.info("Keeping the quarantined directory {}/{}", path, name);
        } else if (name.contains("-") && !name.equals(LogFileNames.KAFKA_REMOTE_INDEXES)) {
            warn(name);
        }
    }

    /** Adds a future log, unless the log directory already contains a log for that partition. */
    private void addCopy(String name) {
        TopicPartition partition = LogFileNames.copiedPartitionOf(name);
        if (partition == null || names.putIfAbsent(partition, name) != null) {
            warn(name);
        }
    }

    private void warn(String name) {
        LOGGER.warn("Ignoring {}/{}, which is not a partition directory of this node", path, name);
    }

    /** The directory name of each log, including future logs. */
    SortedMap<TopicPartition, String> names() {
        return names;
    }

    /** The paths of the directories that an earlier process renamed for deletion. */
    List<String> deleted() {
        return deleted;
    }

    /** Whether an earlier process renamed the partition's directory for deletion or quarantine. */
    boolean isRenamed(TopicPartition partition) {
        return renamed.contains(partition.toString());
    }

    /**
     * Whether the topic was deleted and recreated shortly before the previous process exited, as shown by a directory
     * awaiting deletion that has the same partition name but a different topic id.
     *
     * @param topicIdIn reads the topic id in a directory; zero if it is not known
     */
    boolean isRecreated(TopicPartition partition, Function<String, Uuid> topicIdIn) {
        String directory = path + "/" + partition;
        return deleted.stream().filter(each -> LogFileNames.formerName(each).equals(directory)).map(topicIdIn)
                .anyMatch(id -> !id.isZero() && !id.equals(topicIdIn.apply(directory)));
    }
}
