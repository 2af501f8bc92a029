package dev.seedlog.replica;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.replica.leader.TurnBudget;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Spreads the creation and deletion of many logs over several event loop iterations. Each operation takes several
 * system calls, so a topic with a thousand partitions would otherwise stall all of the shard's clients.
 *
 * <p>If a request arrives for a replica whose log is still waiting to be created, the log is created immediately unless
 * the iteration's work limit ({@link TurnBudget}) has been reached, so clients rarely notice the backlog. A deleted
 * topic's log is always removed before a new log with the same name is created.
 */
final class LogBacklog implements TurnBudget.Task {

    /** The cost of each operation on ext4, in {@link TurnBudget} work units. */
    private static final long CREATION_WORK = 400_000;
    private static final long DELETION_WORK = 150_000;

    private final TurnBudget budget;
    private final LogDirectories directories;
    private final Consumer<Replica> opener;
    private final Set<Replica> creations = new LinkedHashSet<>();
    private final Map<TopicPartition, PartitionLog> deletions = new LinkedHashMap<>();
    private boolean isScheduled;

    /** @param opener opens a replica's log and makes the replica a leader or follower */
    LogBacklog(TurnBudget budget, LogDirectories directories, Consumer<Replica> opener) {
        this.budget = budget;
        this.directories = directories;
        this.opener = opener;
    }

    /** Opens a replica or queues it. Replicas that existed at startup and internal topics are never queued. */
    void open(Replica replica) {
        if (!budget.isSpent() || replica.isOlderThanProcess() || InternalTopics.contains(replica.topic())) {
            openNow(replica);
        } else {
            creations.add(replica);
            schedule();
        }
    }

    /** Opens a queued replica if the work budget allows. Returns false if the replica is still queued. */
    boolean tryExpedite(Replica replica) {
        if (!budget.isSpent()) {
            expedite(replica);
        }
        return !creations.contains(replica);
    }

    /** Opens a queued replica, even if the work budget is exhausted. */
    void expedite(Replica replica) {
        if (creations.contains(replica)) {
            openNow(replica);
        }
    }

    void cancel(Replica replica) {
        creations.remove(replica);
    }

    /**
     * Deletes a deleted topic's log, or queues the deletion. After a crash, the topic's tombstone in the metadata
     * triggers the deletion again.
     */
    void deleteWithTopic(PartitionLog log) {
        deletions.put(log.partition(), log);
        if (budget.isSpent()) {
            schedule();
        } else {
            deleteNow(log.partition());
        }
    }

    /** Completes the queued deletions. Queued creations are left for the next startup. */
    void stop() {
        creations.clear();
        List.copyOf(deletions.keySet()).forEach(this::deleteNow);
    }

    private void openNow(Replica replica) {
        creations.remove(replica);
        deleteNow(replica.name());
        budget.spend(CREATION_WORK);
        opener.accept(replica);
    }

    private void deleteNow(TopicPartition name) {
        PartitionLog log = deletions.remove(name);
        if (log != null) {
            budget.spend(DELETION_WORK);
            directories.delete(log, true);
        }
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            budget.defer(this, TurnBudget.Progress.NEXT_STEP);
        }
    }

    @Override
    public TurnBudget.Progress attempt() {
        if (!deletions.isEmpty()) {
            deleteNow(deletions.keySet().iterator().next());
        } else if (!creations.isEmpty()) {
            openNow(creations.iterator().next());
        }
        isScheduled = !deletions.isEmpty() || !creations.isEmpty();
        return isScheduled ? TurnBudget.Progress.NEXT_STEP : TurnBudget.Progress.COMPLETE;
    }

    @Override
    public TurnBudget.Progress slice() {
        return attempt();
    }
}
