package dev.seedlog.histories.transaction;

import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Violations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that transaction commits can be put in a valid order. A transaction commits after the transactions that it
 * read from, after its commit was requested, and before a consumer reads its records or its producer receives the
 * response. The earliest possible commit time can therefore be computed from the read dependencies, without real-time
 * edges. The running time is linear in the number of transactions and read dependencies.
 */
final class CommitOrder {

    /** The state of a transaction in the search. */
    private static final class Visit {
        private final Txn txn;
        private final int depth;
        private int next;
        private boolean done;
        /** The earliest possible commit, and the transaction that is the reason. */
        private long earliest;
        private Txn because;

        private Visit(Txn txn, int depth) {
            this.txn = txn;
            this.depth = depth;
            this.earliest = txn.commitFrom();
            this.because = txn;
        }

        private void follows(long time, Txn reason) {
            if (time > earliest) {
                earliest = time;
                because = reason;
            }
        }
    }

    private final Violations violations;
    private final Map<Txn, Visit> visits = new HashMap<>();
    private final List<Visit> path = new ArrayList<>();

    CommitOrder(Violations violations) {
        this.violations = violations;
    }

    /** Visits a transaction and all that it read from, directly or indirectly. */
    void check(Txn last) {
        if (visits.containsKey(last)) {
            return;
        }
        enter(last);
        while (!path.isEmpty()) {
            Visit visit = path.getLast();
            if (visit.next == visit.txn.readFrom().size()) {
                path.removeLast();
                leave(visit);
                continue;
            }
            Txn before = visit.txn.readFrom().get(visit.next++);
            Visit known = visits.get(before);
            if (known == null) {
                if (before.readFrom().isEmpty()) {
                    visit.follows(before.commitFrom(), before);
                } else {
                    enter(before);
                }
            } else if (known.done) {
                visit.follows(known.earliest, known.because);
            } else {
                circle(known, visit);
            }
        }
    }

    private void enter(Txn txn) {
        Visit visit = new Visit(txn, path.size());
        visits.put(txn, visit);
        path.add(visit);
    }

    private void leave(Visit visit) {
        visit.done = true;
        Txn txn = visit.txn;
        if (visit.earliest > txn.committedBy()) {
            violations.add(TransactionAnomaly.G1C_REALTIME, HistoryViolation.NO_KEY,
                    "a transaction read, directly or indirectly, from a transaction that began after"
                            + " the reader had committed",
                    txn.invokedAt(),
                    txn.committedBy(), visit.because.invokedAt());
            // Later violations with the same cause are not reported.
            visit.earliest = txn.commitFrom();
            visit.because = txn;
        }
        if (!path.isEmpty()) {
            path.getLast().follows(visit.earliest, visit.because);
        }
    }

    private void circle(Visit first, Visit last) {
        violations.add(TransactionAnomaly.G1C, HistoryViolation.NO_KEY, last.depth - first.depth + 1
                + " transactions read from each other in a cycle", first.txn.invokedAt(), first.txn.committedBy(),
                last.txn.invokedAt(), last.txn.committedBy());
    }
}
