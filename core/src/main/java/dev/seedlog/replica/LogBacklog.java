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
 * Divides the creation and deletion of many logs over turns. Each takes several system calls, so a topic with a
 * thousand partitions would otherwise stall all clients of the shard.
 *
 * <p>A request for a waiting replica creates its log out of turn, if the {@link TurnBudget} has room. So a client
 * rarely notices the backlog. The log of a deleted topic always goes before another one takes its name.
 */
final class LogBacklog implements TurnBudget.Task {

    /** The costs on ext4, in units of work. */
    private static final long CREATION_WORK = 400_000;
    private static final long DELETION_WORK = 150_000;

    private final TurnBudget budget;
    private final LogDirectories directories;
    private final Consumer<Replica> opener;
    private final Set<Replica> creations = new LinkedHashSet<>();
    private final Map<TopicPartition, PartitionLog> deletions = new LinkedHashMap<>();
    private boolean isScheduled;

    /** {@code opener} gives a replica its log and its role. */
    LogBacklog(TurnBudget budget, LogDirectories directories, Consumer<Replica> opener) {
        this.budget = budget;
        this.directories = directories;
        this.opener = opener;
    }

    /** Opens a replica now or later. Recovered logs and those of coordinators never wait. */
    void open(Replica replica) {
        if (!budget.isSpent() || replica.isOlderThanProcess() || InternalTopics.contains(replica.topic())) {
            openNow(replica);
        } else {
            creations.add(replica);
            schedule();
        }
    }

    /** Opens a replica if it waits and the turn has room. Returns false if it still waits. */
    boolean tryExpedite(Replica replica) {
        if (!budget.isSpent()) {
            expedite(replica);
        }
        return !creations.contains(replica);
    }

    /** Opens a replica if it waits, also in a turn without room. */
    void expedite(Replica replica) {
        if (creations.contains(replica)) {
            openNow(replica);
        }
    }

    void cancel(Replica replica) {
        creations.remove(replica);
    }

    /** Deletes the log of a deleted topic now or later. After a crash, the topic's tombstone does so. */
    void deleteWithTopic(PartitionLog log) {
        deletions.put(log.partition(), log);
        if (budget.isSpent()) {
            schedule();
        } else {
            deleteNow(log.partition());
        }
    }

    /** Completes the deletions. The next start creates the missing logs. */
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
