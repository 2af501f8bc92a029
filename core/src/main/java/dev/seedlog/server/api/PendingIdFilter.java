package dev.seedlog.server.api;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.request.ClientPattern;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Responds to ListTransactions with the transactional ids that match its pattern. Any client can choose a costly
 * pattern, so each turn matches only a part of the ids.
 */
final class PendingIdFilter {

    /** The steps of a turn, a few milliseconds at worst. The last id of a turn may exceed them. */
    private static final long STEPS_PER_TURN = 200_000;

    private final RequestContext context;
    private final ClientPattern pattern;
    private final ListTransactionsResponse unfiltered;
    private final Iterator<ListTransactionsResponse.TransactionState> remaining;
    private final List<ListTransactionsResponse.TransactionState> matching = new ArrayList<>();
    private final Timer nextTurn;

    PendingIdFilter(RequestContext context, ClientPattern pattern, ListTransactionsResponse unfiltered, Timers timers) {
        this.context = context;
        this.pattern = pattern;
        this.unfiltered = unfiltered;
        this.remaining = unfiltered.transactionStates().iterator();
        this.nextTurn = timers.create("transactional id filter", () -> context.resume(this::advance));
    }

    /** Matches the next ids, and responds after the last one. Stops if the client has disconnected. */
    void advance() {
        for (long steps = 0; steps < STEPS_PER_TURN && remaining.hasNext();) {
            ListTransactionsResponse.TransactionState next = remaining.next();
            steps += (pattern.size() + 1L) * next.transactionalId().length();
            if (pattern.matches(next.transactionalId())) {
                matching.add(next);
            }
        }
        if (!remaining.hasNext()) {
            context.respond(unfiltered.toBuilder().transactionStates(matching).build());
        } else if (!context.abandoned()) {
            nextTurn.startIn(0);
        }
    }
}
