package dev.seedlog.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Adds partitions to transactions, and lets partition leaders verify that a partition has been added.
 *
 * <p>A producer may start its next transaction while the markers for the previous transaction are still being written.
 * The coordinator then holds the AddPartitionsToTxn request for a few milliseconds, because returning
 * CONCURRENT_TRANSACTIONS immediately would cost the producer a retry backoff on every transaction.
 */
final class TransactionPartitions {

    /** The retry backoff of rejected clients. A longer wait would delay other requests of the same connection. */
    private static final long MAX_WAIT_NANOS = 20_000_000;

    private final Transactions transactions;
    private final StateMachineTimers<TransactionRecord> timers;
    private final Map<String, List<Waiting>> waitingById = new TreeMap<>();

    /** A request to add partitions that is waiting for the previous transaction to complete. */
    private record Waiting(long request, List<TopicPartition> partitions) {
    }

    TransactionPartitions(Transactions transactions, StateMachineTimers<TransactionRecord> timers) {
        this.transactions = transactions;
        this.timers = timers;
    }

    /** Adds partitions, starting a transaction if none is ongoing. */
    Decision<TransactionRecord, ErrorCode> add(String transactionalId, ProducerIdAndEpoch producer,
            List<TopicPartition> partitions, DecisionPoint at) {
        Transaction transaction = requireProducer(transactionalId, producer);
        if (transaction.state() == TransactionState.ONGOING && transaction.partitions().containsAll(partitions)) {
            return transactions.confirm(transaction, ErrorCode.NONE, at);
        }
        DecisionBuilder<TransactionRecord> decision = new DecisionBuilder<>(at);
        if (transaction.state().isPrepared()) {
            await(transaction, new Waiting(at.request(), partitions), decision);
            return decision.deferred();
        }
        append(transaction, partitions, decision);
        return decision.atomic(ErrorCode.NONE);
    }

    private Transaction append(Transaction transaction, List<TopicPartition> partitions,
            DecisionBuilder<TransactionRecord> decision) {
        DecisionPoint at = decision.at();
        if (transaction.state() != TransactionState.ONGOING) {
            decision.change(() -> transactions.startTimeout(transaction.transactionalId(), at.nowNanos()));
        }
        Transaction next = transaction.withPartitions(partitions, at.epochMillis());
        decision.append(next.toRecord());
        return next;
    }

    private void await(Transaction prepared, Waiting waiting, DecisionBuilder<TransactionRecord> decision) {
        String transactionalId = prepared.transactionalId();
        long nowMs = decision.at().epochMillis();
        // The partitions are admitted now, because the decision that adds them must not be rejected.
        decision.change(() -> transactions.growth(
                prepared.completed(nowMs).withPartitions(waiting.partitions(), nowMs).toRecord()), () -> {
                    waitingById.computeIfAbsent(transactionalId, id -> new ArrayList<>()).add(waiting);
                    timers.start(waiting, decision.at().nowNanos() + MAX_WAIT_NANOS, expired -> {
                        expired.reject(waiting.request(), ErrorCode.CONCURRENT_TRANSACTIONS);
                        expired.change(() -> waitingById.get(transactionalId).remove(waiting));
                    });
                });
    }

    /** Adds the partitions of waiting requests to the next transaction, after the last one is complete. */
    void addWaiting(Transaction completed, DecisionBuilder<TransactionRecord> decision) {
        Transaction latest = completed;
        for (Waiting waiting : waitingById.getOrDefault(completed.transactionalId(), List.of())) {
            latest = append(latest, waiting.partitions(), decision);
            decision.respond(waiting.request(), ErrorCode.NONE);
            decision.change(() -> timers.cancel(waiting));
        }
        decision.change(() -> waitingById.remove(completed.transactionalId()));
    }

    /** Drops the waiting requests. The host rejects them. */
    void clear() {
        waitingById.clear();
    }

    /** Returns the given partitions that are part of the ongoing transaction. */
    Decision<TransactionRecord, SortedSet<TopicPartition>> verify(String transactionalId, ProducerIdAndEpoch producer,
            List<TopicPartition> partitions, DecisionPoint at) {
        Transaction transaction = requireProducer(transactionalId, producer);
        if (transaction.state().isPrepared()) {
            throw new RejectedException(ErrorCode.CONCURRENT_TRANSACTIONS, null);
        }
        SortedSet<TopicPartition> added = new TreeSet<>();
        if (transaction.state() == TransactionState.ONGOING) {
            added.addAll(partitions);
            added.retainAll(transaction.partitions());
        }
        return transactions.confirm(transaction, added, at);
    }

    private Transaction requireProducer(String transactionalId, ProducerIdAndEpoch producer) {
        Transaction transaction = transactions.require(transactionalId);
        transaction.nextProducer().require(producer);
        return transaction;
    }
}
