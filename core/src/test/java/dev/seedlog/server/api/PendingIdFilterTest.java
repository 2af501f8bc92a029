package dev.seedlog.server.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seedlog.env.TimerQueue;
import dev.seedlog.machine.FakeClock;
import dev.seedlog.request.ClientPattern;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.connection.ConnectionFixture;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingIdFilterTest {

    private final FakeClock clock = new FakeClock();
    private final TimerQueue timers = new TimerQueue(clock);

    @Test
    void aCostlyPatternIsMatchedInSeveralTurns() {
        ConnectionFixture fixture = new ConnectionFixture();
        fixture.connect("10.0.0.1").send(ConnectionFixture.ask(1));
        RequestContext context = fixture.asked.get(0);
        List<ListTransactionsResponse.TransactionState> all = IntStream.range(0, 1_000).mapToObj(number ->
                ListTransactionsResponse.TransactionState.builder().transactionalId("id-" + number).build()).toList();

        new PendingIdFilter(context, ClientPattern.compile(".{0,200}99"),
                ListTransactionsResponse.builder().transactionStates(all).build(), timers).advance();
        assertFalse(context.responded());
        do {
            clock.advanceMillis(1);
        } while (timers.expire() > 0);

        assertEquals(10, ((ListTransactionsResponse) context.response()).transactionStates().size());
    }
}
