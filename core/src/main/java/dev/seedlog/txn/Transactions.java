package dev.seedlog.txn;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.EntrySizes;
import dev.seedlog.machine.Growth;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory state of all transactional ids in one partition of {@code __transaction_state}. Also remembers each
 * id's latest epoch bump, in order to recognize a retried InitProducerId request.
 */
final class Transactions {

    private final TreeMap<String, Transaction> byId = new TreeMap<>();
    /** The producers that exchanged their epoch for a new one (KIP-360). This is not persistent. */
    private final TreeMap<String, ProducerIdAndEpoch> renewed = new TreeMap<>();
    /** The start of the latest transaction, or the start of this coordinator if that was later. */
    private final TreeMap<String, Long> startNanos = new TreeMap<>();
    private final EntrySizes sizes;

    /** Each change is counted in {@code sizes}. */
    Transactions(EntrySizes sizes) {
        this.sizes = sizes;
    }

    /** The state of an id, or null if it is unknown. */
    @Nullable Transaction find(String transactionalId) {
        return byId.get(transactionalId);
    }

    /**
     * Returns the state of an id that must be known.
     *
     * @throws RejectedException with INVALID_PRODUCER_ID_MAPPING if it is not
     */
    Transaction require(String transactionalId) {
        Transaction found = byId.get(transactionalId);
        if (found == null) {
            throw new RejectedException(ErrorCode.INVALID_PRODUCER_ID_MAPPING, null);
        }
        return found;
    }

    /** All transactions, sorted by id. */
    Collection<Transaction> all() {
        return byId.values();
    }

    /** The ids of {@link #all} transactions. */
    Collection<String> ids() {
        return byId.keySet();
    }

    /** The ids of the transactions that can time out. */
    List<String> ongoingIds() {
        return all().stream().filter(transaction -> transaction.state() == TransactionState.ONGOING)
                .map(Transaction::transactionalId).toList();
    }

    /** Whether a producer has already exchanged its epoch, so that the request is a retry. */
    boolean isRenewed(String transactionalId, @Nullable ProducerIdAndEpoch producer) {
        return producer != null && producer.equals(renewed.get(transactionalId));
    }

    /** Records which producer has exchanged its epoch; null if another one took over. */
    void renewed(String transactionalId, @Nullable ProducerIdAndEpoch producer) {
        if (producer == null) {
            renewed.remove(transactionalId);
        } else {
            renewed.put(transactionalId, producer);
        }
    }

    /**
     * Responds after the unchanged state was committed again. A deposed coordinator cannot commit it, so it does not
     * confirm what its successor may have changed.
     */
    <A> Decision<TransactionRecord, A> confirm(Transaction transaction, A response, DecisionPoint at) {
        DecisionBuilder<TransactionRecord> decision = new DecisionBuilder<>(at);
        decision.append(transaction.toRecord());
        return decision.atomic(response);
    }

    void startTimeout(String transactionalId, long nowNanos) {
        startNanos.put(transactionalId, nowNanos);
    }

    /** Whether a transaction has been ongoing for longer than its timeout, as far as this coordinator knows. */
    boolean isTimedOut(Transaction transaction, long nowNanos) {
        return transaction.state() == TransactionState.ONGOING
                && nowNanos - requireNonNull(startNanos.get(transaction.transactionalId())) > Nanos
                        .ofMillis(transaction.value().transactionTimeoutMs());
    }

    private long sizeBytes(String transactionalId) {
        Transaction transaction = byId.get(transactionalId);
        return transaction == null ? 0 : transaction.sizeBytes();
    }

    /** The growth if a record is applied. */
    Growth growth(TransactionRecord record) {
        return record.value() == null ? Growth.NONE
                : Growth.between(record.transactionalId(), sizeBytes(record.transactionalId()),
                        new Transaction(record.transactionalId(), record.value()).sizeBytes());
    }

    void apply(TransactionRecord record) {
        long beforeBytes = sizeBytes(record.transactionalId());
        if (record.value() == null) {
            byId.remove(record.transactionalId());
            renewed.remove(record.transactionalId());
            startNanos.remove(record.transactionalId());
        } else {
            Transaction next = new Transaction(record.transactionalId(), record.value());
            byId.put(record.transactionalId(), next);
            if (next.state() == TransactionState.ONGOING) {
                // The producer has its epoch, so a delayed copy of its request must not get another one.
                renewed.remove(record.transactionalId());
            }
        }
        sizes.add(record.transactionalId(), sizeBytes(record.transactionalId()) - beforeBytes);
    }

    void clear() {
        byId.clear();
        sizes.clear();
        renewed.clear();
        startNanos.clear();
    }
}
