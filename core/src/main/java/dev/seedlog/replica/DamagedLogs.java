package dev.seedlog.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.file.LogDirectoryOffline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs that could not be loaded at start-up because their files are damaged. Each stays in place as long as its
 * topic exists, because the operator may restore it. Then it is set aside: another topic may get the same name.
 */
final class DamagedLogs {

    private static final Logger LOG = LoggerFactory.getLogger(DamagedLogs.class);

    private final Map<TopicPartition, List<LogStore>> directories = new TreeMap<>();

    /** Adds the damaged log of a partition in a log directory. */
    void add(TopicPartition name, LogStore directory) {
        directories.computeIfAbsent(name, any -> new ArrayList<>(1)).add(directory);
    }

    /** Whether a partition may have a damaged log. */
    boolean has(TopicPartition name) {
        return directories.containsKey(name);
    }

    /** The directories in which a partition has a damaged log. */
    List<Uuid> directoryIds(TopicPartition name) {
        return directories.getOrDefault(name, List.of()).stream().map(LogStore::directoryId).toList();
    }

    /**
     * Sets aside all logs of other topics than the current ones.
     *
     * @param current the topic id of this broker's replica of a partition; zero without a replica
     */
    void setAsideStrays(Function<TopicPartition, Uuid> current) {
        List.copyOf(directories.keySet()).forEach(name -> setAsideStrays(name, current.apply(name)));
    }

    /** The replica of a partition was deleted. A later topic of this name has no damaged log. */
    void deleted(TopicPartition name) {
        setAsideStrays(name, Uuid.ZERO);
    }

    private void setAsideStrays(TopicPartition name, Uuid topicId) {
        directories.computeIfPresent(name, (any, damaged) -> {
            damaged.removeIf(directory -> isStray(directory, name, topicId));
            return damaged.isEmpty() ? null : damaged;
        });
    }

    private static boolean isStray(LogStore directory, TopicPartition name, Uuid topicId) {
        try {
            return directory.setAsideDamaged(name, topicId);
        } catch (LogDirectoryOffline e) {
            LOG.warn("The damaged log {}/{} could not be renamed: {}", directory.path(), name, e.getMessage());
            return topicId.isZero();
        }
    }
}
