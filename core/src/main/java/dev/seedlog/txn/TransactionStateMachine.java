package dev.seedlog.txn;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Probes;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CoordinatorStateMachine;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.machine.ScanBudget;
import dev.seedlog.machine.StateMachineTimers;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeTransactionsResponse;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The transaction coordinator's state machine for one partition of {@code __transaction_state}. It holds the state of
 * the partition's transactional ids and provides an operation for each transaction API.
 */
public final class TransactionStateMachine implements CoordinatorStateMachine<TransactionRecord> {

    private final StateMachineTimers<TransactionRecord> timers = new StateMachineTimers<>();
    private final Transactions transactions;
    private final MarkerSender markers;
    private final Probes probes;
    private final ProducerInit init;
    private final TransactionPartitions partitions;
    private final TransactionEnd end;
    private final TransactionExpiration expiration;
    private final TransactionListing listing;
    private final EntrySizes sizes;

    /**
     * {@code probes} count timeouts, fenced producers and recovered transactions. {@code sizes} counts the state in its
     * budget, and must be empty.
     */
    public TransactionStateMachine(TransactionConfig config, ProducerIds ids, MarkerSender markers, Probes probes,
            EntrySizes sizes, ScanBudget scans) {
        this.sizes = sizes;
        transactions = new Transactions(sizes);
        this.markers = markers;
        this.probes = probes;
        end = new TransactionEnd(transactions, ids, markers);
        init = new ProducerInit(config, transactions, ids, end, probes);
        partitions = new TransactionPartitions(transactions, timers);
        expiration = new TransactionExpiration(config, transactions, end, timers, scans, probes);
        listing = new TransactionListing(transactions);
    }

    /**
     * InitProducerId. The result is CONCURRENT_TRANSACTIONS if an ongoing transaction has to be aborted first.
     *
     * @param present the producer that requests the next epoch; null for a new one
     */
    public Command<TransactionRecord, InitProducerIdResponse> init(String transactionalId, int timeoutMs,
            @Nullable ProducerIdAndEpoch present) {
        return at -> init.init(transactionalId, timeoutMs, present, at);
    }

    /**
     * InitProducerId after it has waited for producer ids. A known id is rejected with COORDINATOR_LOAD_IN_PROGRESS, so
     * that the client retries. The client may have done so meanwhile, and then this request would fence it.
     */
    public Command<TransactionRecord, InitProducerIdResponse> initIfUnknown(String transactionalId, int timeoutMs,
            @Nullable ProducerIdAndEpoch present) {
        return at -> {
            if (transactions.find(transactionalId) != null) {
                throw new RejectedException(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, null);
            }
            return init.init(transactionalId, timeoutMs, present, at);
        };
    }

    /** AddPartitionsToTxn and AddOffsetsToTxn. The partitions must exist. */
    public Command<TransactionRecord, ErrorCode> add(String transactionalId, ProducerIdAndEpoch producer,
            List<TopicPartition> added) {
        return at -> partitions.add(transactionalId, producer, added, at);
    }

    /** AddPartitionsToTxn with {@code VerifyOnly}: returns the partitions that are part of the ongoing transaction. */
    public Command<TransactionRecord, SortedSet<TopicPartition>> verify(String transactionalId,
            ProducerIdAndEpoch producer,
            List<TopicPartition> asked) {
        return at -> partitions.verify(transactionalId, producer, asked, at);
    }

    /**
     * EndTxn.
     *
     * @param raisesEpoch whether the client uses transaction version 2; if so, the result is its next id and epoch
     */
    public Command<TransactionRecord, ProducerIdAndEpoch> end(String transactionalId, ProducerIdAndEpoch producer,
            boolean committed,
            boolean raisesEpoch) {
        return at -> raisesEpoch ? end.endWithNextEpoch(transactionalId, producer, committed, at)
                : end.end(transactionalId, producer, committed, at);
    }

    /**
     * Completes a prepared transaction after all markers are written. This has no effect if it is complete already,
     * even if the same producer has prepared another one since.
     */
    public Command.Admitted<TransactionRecord, Void> complete(Transaction prepared) {
        return at -> {
            DecisionBuilder<TransactionRecord> decision = new DecisionBuilder<>(at);
            Transaction present = transactions.find(prepared.transactionalId());
            if (present != null && present.value() == prepared.value()) {
                Transaction completed = present.completed(at.epochMillis());
                decision.append(completed.toRecord());
                partitions.addWaiting(completed, decision);
            }
            return decision.atomic(null);
        };
    }

    /** DescribeTransactions of one id. */
    public Command<TransactionRecord, DescribeTransactionsResponse.TransactionState> describe(String transactionalId) {
        return at -> Decision.read(listing.describe(transactionalId));
    }

    /** ListTransactions. */
    public Command<TransactionRecord, List<ListTransactionsResponse.TransactionState>> list(TransactionFilter filter) {
        return at -> Decision.read(listing.list(filter, at.epochMillis()));
    }

    @Override
    public void admit(Decision<TransactionRecord, ?> decision, @Nullable String user) {
        sizes.admit(Growth.of(decision, transactions::growth), user);
    }

    @Override
    public void reset() {
        timers.clear();
        transactions.clear();
        partitions.clear();
        markers.cancelAll();
    }

    @Override
    public void apply(TransactionRecord record, long offset) {
        transactions.apply(record);
    }

    @Override
    public Decision<TransactionRecord, ?> activate(DecisionPoint at) {
        DecisionBuilder<TransactionRecord> decision = new DecisionBuilder<>(at);
        for (Transaction transaction : transactions.all()) {
            if (transaction.state().isPrepared()) {
                probes.hit("txn.recovered");
                decision.whenCommitted(() -> markers.send(transaction, at.leaderEpoch()));
            }
        }
        expiration.startChecks(decision);
        return decision.unasked();
    }

    @Override
    public long nextDeadlineNanos() {
        return timers.nextDeadlineNanos();
    }

    @Override
    public Decision<TransactionRecord, ?> onDeadline(DecisionPoint at) {
        return timers.onDeadline(at);
    }
}
