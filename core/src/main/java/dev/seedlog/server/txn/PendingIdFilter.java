package dev.seedlog.server.txn;

import dev.seedlog.replica.leader.TurnBudget;
import dev.seedlog.replica.leader.TurnBudget.Progress;
import dev.seedlog.request.ClientPattern;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Filters a ListTransactions response by the request's transactional id pattern. Any client can send an expensive
 * pattern, so matching is spread over event loop iterations, with a limit on the work per iteration
 * ({@link TurnBudget}).
 */
final class PendingIdFilter implements TurnBudget.Task {

    /** The work for one character of an id and one of the pattern, at worst. */
    private static final long WORK_PER_STEP = 10;
    /** One match cannot be divided. Only a long pattern with an id of thousands of characters exceeds this. */
    private static final long MAX_WORK_PER_ID = 40_000_000;

    private final RequestContext context;
    private final ClientPattern pattern;
    private final ListTransactionsResponse unfiltered;
    private final TurnBudget budget;
    private final Iterator<ListTransactionsResponse.TransactionState> remaining;
    private final List<ListTransactionsResponse.TransactionState> matching = new ArrayList<>();

    PendingIdFilter(RequestContext context, ClientPattern pattern, ListTransactionsResponse unfiltered,
            TurnBudget budget) {
        this.context = context;
        this.pattern = pattern;
        this.unfiltered = unfiltered;
        this.budget = budget;
        this.remaining = unfiltered.transactionStates().iterator();
    }

    /** Matches the first ids, and defers the others. */
    void begin() {
        budget.deferRequest(context, this, attempt());
    }

    @Override
    public Progress attempt() {
        context.resume(this::matchNext);
        return context.responded() ? Progress.COMPLETE : Progress.NEXT_STEP;
    }

    @Override
    public Progress slice() {
        return attempt();
    }

    private void matchNext() {
        while (remaining.hasNext() && !budget.isSpent()) {
            ListTransactionsResponse.TransactionState next = remaining.next();
            long work = WORK_PER_STEP * pattern.size() * next.transactionalId().length();
            if (work > MAX_WORK_PER_ID) {
                context.respond(ListTransactionsResponse.builder()
                        .errorCode(ErrorCode.INVALID_REGULAR_EXPRESSION.code()).build());
                return;
            }
            budget.spend(work);
            if (pattern.matches(next.transactionalId())) {
                matching.add(next);
            }
        }
        if (!remaining.hasNext()) {
            context.respond(unfiltered.toBuilder().transactionStates(matching).build());
        }
    }
}
