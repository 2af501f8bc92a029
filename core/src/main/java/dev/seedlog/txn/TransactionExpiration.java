package dev.seedlog.txn;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.machine.StateScan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts transactions after their timeout, and removes transactional ids that have been idle for too long.
 *
 * <p>Transaction timeouts use the coordinator's monotonic clock, because wall clocks differ between brokers and can
 * jump. The timeouts therefore restart after a coordinator failover.
 */
final class TransactionExpiration {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionExpiration.class);

    private final TransactionConfig config;
    private final Transactions transactions;
    private final TransactionEnd end;
    private final StateScan<TransactionRecord, String> timeoutCheck;
    private final StateScan<TransactionRecord, String> idCheck;
    private final Probes probes;

    TransactionExpiration(TransactionConfig config, Transactions transactions, TransactionEnd end,
            StateMachineTimers<TransactionRecord> timers, ScanBudget budget, Probes probes) {
        this.config = config;
        this.transactions = transactions;
        this.end = end;
        this.timeoutCheck = new StateScan<>(timers, budget, StateScan.RETRY_NANOS, at -> transactions.ongoingIds(),
                this::abortIfTimedOut, this::startTimeoutCheck);
        this.idCheck = new StateScan<>(timers, budget, StateScan.RETRY_NANOS, at -> transactions.ids(),
                this::removeIfExpired, this::startIdCheck);
        this.probes = probes;
    }

    /** Starts the timeouts of a new coordinator and both checks, which then repeat at their intervals. */
    void startChecks(DecisionBuilder<TransactionRecord> decision) {
        long nowNanos = decision.at().nowNanos();
        decision.change(() -> transactions.ongoingIds().forEach(id -> transactions.startTimeout(id, nowNanos)));
        startTimeoutCheck(decision);
        startIdCheck(decision);
    }

    private void startTimeoutCheck(DecisionBuilder<TransactionRecord> decision) {
        // The check repeats after transaction.abort.timed.out.transaction.cleanup.interval.ms.
        timeoutCheck.startAfter(Nanos.ofMillis(config.timeoutCheckIntervalMs()), decision);
    }

    private int abortIfTimedOut(String transactionalId, DecisionBuilder<TransactionRecord> decision) {
        Transaction transaction = transactions.find(transactionalId);
        if (transaction == null || !transactions.isTimedOut(transaction, decision.at().nowNanos())) {
            return 0;
        }
        try {
            end.fence(transaction, decision);
            decision.change(() -> report(transaction));
        } catch (RejectedException e) {
            LOG.debug("Failed to abort a timed-out transaction; the next check will retry: {}", e.getMessage());
        }
        return transaction.partitions().size();
    }

    private void report(Transaction transaction) {
        probes.report(LOG, new CoordinatorEvent.TimedOut(Subject.transaction(transaction.transactionalId()),
                transaction.value().transactionTimeoutMs(), transaction.producer().toString()));
        probes.hit("txn.timed-out");
    }

    private void startIdCheck(DecisionBuilder<TransactionRecord> decision) {
        // The check repeats after transaction.remove.expired.transaction.cleanup.interval.ms.
        idCheck.startAfter(Nanos.ofMillis(config.idExpirationCheckIntervalMs()), decision);
    }

    private int removeIfExpired(String transactionalId, DecisionBuilder<TransactionRecord> decision) {
        // An idle id is deleted after transactional.id.expiration.ms.
        long latestMs = decision.at().expiryMillis() - config.idExpirationMs();
        Transaction transaction = transactions.find(transactionalId);
        if (transaction != null && transaction.state().isIdle()
                && transaction.value().transactionLastUpdateTimestampMs() <= latestMs) {
            decision.append(new TransactionRecord(transactionalId, null));
        }
        return 0;
    }
}
