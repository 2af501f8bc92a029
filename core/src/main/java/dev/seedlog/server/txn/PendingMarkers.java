package dev.seedlog.server.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.txn.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tracks which of a transaction's markers have not been written yet. A marker is "due" until it is added to a request,
 * and becomes due again if that request fails.
 */
final class PendingMarkers {

    /** All pending markers of the coordinator; empty after the coordinator is replaced. */
    private final Set<PendingMarkers> ofCoordinator;
    private final Transaction transaction;
    private final int coordinatorEpoch;
    private final SortedSet<TopicPartition> unwritten;
    private final SortedSet<TopicPartition> due;

    /** Each partition gets a marker. The caller adds this object to {@code ofCoordinator}. */
    PendingMarkers(Set<PendingMarkers> ofCoordinator, Transaction transaction, int coordinatorEpoch) {
        this.ofCoordinator = ofCoordinator;
        this.transaction = transaction;
        this.coordinatorEpoch = coordinatorEpoch;
        this.unwritten = transaction.partitions();
        this.due = new TreeSet<>(unwritten);
    }

    /** Whether the transaction is complete, or its coordinator is replaced. */
    boolean isDone() {
        return !ofCoordinator.contains(this);
    }

    /** The transaction is complete. */
    void done() {
        ofCoordinator.remove(this);
    }

    Transaction transaction() {
        return transaction;
    }

    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    /** Returns the partitions whose marker is due. */
    List<TopicPartition> takeDue() {
        List<TopicPartition> taken = new ArrayList<>(due);
        due.clear();
        return taken;
    }

    /** The partition has the marker, or needs none. */
    void written(TopicPartition partition) {
        unwritten.remove(partition);
    }

    /** The marker must be sent again. */
    void failed(TopicPartition partition) {
        due.add(partition);
    }

    /** Whether the marker of any such partition must be sent again. */
    boolean awaitsAny(Predicate<TopicPartition> which) {
        return due.stream().anyMatch(which);
    }

    /** Whether all markers are written. */
    boolean areWritten() {
        return unwritten.isEmpty();
    }
}
