package dev.seedlog.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.LogKind;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.TopicTombstones;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The logs that were found on disk at start-up, until the metadata assigns or deletes them. Two directories may have
 * logs of the same name: if one was offline while its topic was deleted, the new topic's log is in the other.
 */
final class RecoveredLogs {

    private final Map<TopicPartition, List<Found>> loaded = new LinkedHashMap<>();
    private final Set<TopicPartition> failed = new TreeSet<>();

    private record Found(PartitionLog log, Uuid directoryId) {

        /** A log without a topic id belongs to any topic as long as it has no records. */
        boolean isOf(Uuid topicId) {
            return log.topicId().isZero() ? log.logEndOffset() == 0 : log.topicId().equals(topicId);
        }
    }

    /** Adds a log that was loaded. */
    void loaded(Uuid directoryId, PartitionLog log) {
        loaded.computeIfAbsent(log.partition(), any -> new ArrayList<>(1)).add(new Found(log, directoryId));
    }

    /** Records a partition whose log could not be loaded, or may be in an offline directory. */
    void failed(TopicPartition name) {
        failed.add(name);
    }

    /**
     * Removes and returns the log of a partition: one with its topic id, or else one without an id. If the metadata
     * does not decide between several, the most complete log is taken. A failing disk has left the others behind.
     *
     * @param assigned the directory in the metadata; a log there is preferred
     * @param assignedOffline whether that directory is offline: then a log elsewhere may be what a move has left behind
     * @return null if there is none
     */
    @Nullable PartitionLog take(TopicPartition name, Uuid topicId, Uuid assigned, boolean assignedOffline) {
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
     * Whether a log of this name that could not be loaded may be the right one. It is not if the controller assigned
     * another directory.
     */
    private boolean isDoubtful(TopicPartition name, Found found, Uuid assigned) {
        return hasFailed(name) && (found.log.topicId().isZero() || !found.directoryId.equals(assigned));
    }

    /**
     * Removes and returns the remaining logs of a partition whose log was taken: a move has left them behind. They stay
     * if another one could not be loaded.
     */
    List<PartitionLog> takeFormer(TopicPartition name) {
        List<PartitionLog> former = new ArrayList<>();
        for (Found found : List.copyOf(hasFailed(name) ? List.of() : loaded.getOrDefault(name, List.of()))) {
            if (found.log.kind() != LogKind.COPY) {
                remove(name, found);
                former.add(found.log);
            }
        }
        return former;
    }

    /** Takes out a copy of a partition's log that was to replace it; null if there is none. */
    @Nullable PartitionLog takeCopy(TopicPartition name, Uuid topicId) {
        for (Found found : loaded.getOrDefault(name, List.of())) {
            if (found.isOf(topicId) && found.log.kind() == LogKind.COPY) {
                remove(name, found);
                return found.log;
            }
        }
        return null;
    }

    /** Whether a partition without a loaded log may have one that could not be loaded. */
    boolean hasFailed(TopicPartition name) {
        return failed.contains(name);
    }

    /** The replica of a partition was deleted. Logs that failed to load are not those of a later topic of this name. */
    void deleted(TopicPartition name) {
        failed.remove(name);
    }

    /** Removes and returns the logs of other topics with this name, and those with records but without a topic id. */
    List<PartitionLog> takeOthers(TopicPartition name, Uuid topicId) {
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
     * Removes and returns all remaining logs, except empty ones without a topic id. A log stays if another one of its
     * name could not be loaded, because the operator may have to choose between them.
     */
    List<PartitionLog> takeStrays() {
        List<PartitionLog> strays = new ArrayList<>();
        for (TopicPartition name : List.copyOf(loaded.keySet())) {
            if (!hasFailed(name)) {
                strays.addAll(takeOthers(name, Uuid.ZERO));
            }
        }
        return strays;
    }

    /** Removes and returns the logs of deleted topics, copies included. */
    List<PartitionLog> takeDeleted(TopicTombstones deletedTopics) {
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
