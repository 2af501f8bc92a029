package dev.seedlog.replica.storage;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.integrity.LogKind;
import dev.seedlog.metadata.storage.TopicTombstones;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the logs found on disk at startup, until they are matched against the cluster metadata.
 *
 * <p>Two log directories can contain logs with the same name. For example, if a topic is deleted and recreated while
 * one directory is offline, the new topic's log is created in another directory.
 */
public final class RecoveredLogs {

    private final Map<TopicPartition, List<Found>> loaded = new LinkedHashMap<>();
    private final Set<TopicPartition> failed = new TreeSet<>();

    private record Found(PartitionLog log, Uuid directoryId) {

        /** Whether the log may belong to this topic. A log without a topic id matches any topic if the log is empty. */
        boolean isOf(Uuid topicId) {
            return log.topicId().isZero() ? log.logEndOffset() == 0 : log.topicId().equals(topicId);
        }
    }

    /** Adds a log that was loaded. */
    void loaded(Uuid directoryId, PartitionLog log) {
        loaded.computeIfAbsent(log.partition(), any -> new ArrayList<>(1)).add(new Found(log, directoryId));
    }

    /** Records a partition whose log could not be loaded, or may be in an offline directory. */
    public void failed(TopicPartition name) {
        failed.add(name);
    }

    /**
     * Removes and returns a partition's log, preferring a log with the right topic id to a log without an id. If the
     * metadata does not decide between several logs, the most complete log wins; the others are leftovers from a disk
     * failure.
     *
     * @param assigned the directory in the metadata; a log there is preferred
     * @param assignedOffline whether that directory is offline, in which case a log elsewhere may be left over from a
     *     log directory move
     * @return null if there is no usable log
     */
    public @Nullable PartitionLog take(TopicPartition name, Uuid topicId, Uuid assigned, boolean assignedOffline) {
        List<Found> candidates = loaded.getOrDefault(name, List.of());
        Found best = candidates.stream()
                .filter(found -> found.isOf(topicId) && found.log.kind() != LogKind.COPY)
                .min(Comparator.<Found, Boolean>comparing(found -> found.log.topicId().isZero())
                        .thenComparing(found -> !found.directoryId.equals(assigned))
                        .thenComparing(found -> -found.log.leaderEpochs().latestEpoch())
                        .thenComparing(found -> -found.log.logEndOffset()))
                .orElse(null);
        if (best != null && assignedOffline) {
            failed.add(name);
        }
        if (best == null || isDoubtful(name, best, assigned)) {
            return null;
        }
        remove(name, best);
        return best.log;
    }

    /**
     * Whether the correct log might be another log with the same name that failed to load. That is ruled out if the
     * found log has a topic id and is in the assigned directory.
     */
    private boolean isDoubtful(TopicPartition name, Found found, Uuid assigned) {
        return hasFailed(name) && (found.log.topicId().isZero() || !found.directoryId.equals(assigned));
    }

    /**
     * Removes and returns the logs left over from log directory moves, after the partition's current log was taken.
     * Returns nothing if a log with the same name failed to load.
     */
    public List<PartitionLog> takeFormer(TopicPartition name) {
        List<PartitionLog> former = new ArrayList<>();
        for (Found found : List.copyOf(hasFailed(name) ? List.of() : loaded.getOrDefault(name, List.of()))) {
            if (found.log.kind() != LogKind.COPY) {
                remove(name, found);
                former.add(found.log);
            }
        }
        return former;
    }

    /** Removes and returns the copy from an unfinished log directory move; null if there is none. */
    public @Nullable PartitionLog takeCopy(TopicPartition name, Uuid topicId) {
        for (Found found : loaded.getOrDefault(name, List.of())) {
            if (found.isOf(topicId) && found.log.kind() == LogKind.COPY) {
                remove(name, found);
                return found.log;
            }
        }
        return null;
    }

    /** Whether the partition may have a log on disk that could not be loaded. */
    public boolean hasFailed(TopicPartition name) {
        return failed.contains(name);
    }

    /** Forgets a deleted replica's load failure, so that it does not affect a later topic with the same name. */
    public void deleted(TopicPartition name) {
        failed.remove(name);
    }

    /**
     * Removes and returns the logs of other topics with this name, and any non-empty logs with this name that have no
     * topic id.
     */
    public List<PartitionLog> takeOthers(TopicPartition name, Uuid topicId) {
        List<PartitionLog> others = new ArrayList<>();
        for (Found found : List.copyOf(loaded.getOrDefault(name, List.of()))) {
            if (!found.isOf(topicId)) {
                remove(name, found);
                others.add(found.log);
            }
        }
        return others;
    }

    /**
     * Removes and returns the remaining logs. For each name, one empty log without a topic id stays, so that a later
     * topic can use it. A log also stays if another log with the same name could not be loaded, because the operator
     * may have to choose between them.
     */
    public List<PartitionLog> takeStrays() {
        List<PartitionLog> strays = new ArrayList<>();
        for (TopicPartition name : List.copyOf(loaded.keySet())) {
            if (!hasFailed(name)) {
                strays.addAll(takeOthers(name, Uuid.ZERO));
                List<Found> duplicates = loaded.getOrDefault(name, List.of()).stream()
                        .filter(found -> found.log.kind() != LogKind.COPY).skip(1).toList();
                for (Found duplicate : duplicates) {
                    remove(name, duplicate);
                    strays.add(duplicate.log);
                }
            }
        }
        return strays;
    }

    /** Removes and returns the logs of deleted topics, copies included. */
    public List<PartitionLog> takeDeleted(TopicTombstones deletedTopics) {
        List<Found> deleted = loaded.values().stream().flatMap(List::stream)
                .filter(found -> deletedTopics.contains(found.log.topicId())).toList();
        deleted.forEach(found -> remove(found.log.partition(), found));
        return deleted.stream().map(Found::log).toList();
    }

    private void remove(TopicPartition name, Found found) {
        List<Found> all = requireNonNull(loaded.get(name));
        all.remove(found);
        if (all.isEmpty()) {
            loaded.remove(name);
        }
    }
}
