package dev.seedlog.txn;

import dev.seedlog.wire.message.ListTransactionsRequest;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The state, producer id and duration filters of a ListTransactions request. The filters are stored as sets, so
 * matching stays fast even if the request contains long lists.
 */
public final class TransactionFilter {

    private final Set<String> states;
    private final Set<Long> producerIds;
    private final long minDurationMs;
    private final Predicate<String> isVisible;

    /** Creates the filter of a request, without its pattern. {@code isVisible} authorizes a transactional id. */
    public TransactionFilter(ListTransactionsRequest request, Predicate<String> isVisible) {
        this.isVisible = isVisible;
        this.states = new TreeSet<>(request.stateFilters());
        this.producerIds = new TreeSet<>(request.producerIdFilters());
        this.minDurationMs = request.durationFilter();
    }

    boolean accepts(Transaction transaction, long nowMs) {
        return (states.isEmpty() || states.contains(transaction.state().toString()))
                && (producerIds.isEmpty() || producerIds.contains(transaction.producer().id()))
                && (minDurationMs < 0 || nowMs - transaction.value().transactionStartTimestampMs() > minDurationMs)
                && isVisible.test(transaction.transactionalId());
    }
}
