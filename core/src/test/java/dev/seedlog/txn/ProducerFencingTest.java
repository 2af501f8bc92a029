package dev.seedlog.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.InitProducerIdResponse;
import dev.seedlog.wire.message.ListTransactionsRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers that take over a transactional id, and producers that return after a long time. */
class ProducerFencingTest {

    private static final long HOUR_MS = 3_600_000;

    private final TransactionScenario scenario = new TransactionScenario();
    private final ProducerIdAndEpoch first = scenario.init();

    @Test
    void aNewProducerFencesTheLast() {
        ProducerIdAndEpoch second = scenario.init();
        assertEquals(first.next(), second);
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.add(first, TransactionScenario.ORDERS).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.initAgain(first).rejection().error());
    }

    /** Seed 20261225306609: the request waited 16 s for producer ids, and its retry was successful meanwhile. */
    @Test
    void anInitThatWaitedForProducerIdsFencesNoProducer() {
        scenario.add(first, TransactionScenario.ORDERS);
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, scenario.initAfterWaiting().rejection().error());
        assertEquals(first.next(), scenario.end(first, true).response());
    }

    @Test
    void anInitThatWaitedForProducerIdsTakesAnUnknownId() {
        assertEquals(0, TransactionScenario.producer(new TransactionScenario().initAfterWaiting()).epoch());
    }

    /** KAFKA-19367 */
    @Test
    void anOngoingTransactionIsAbortedAndRaisesTheEpochOnce() {
        scenario.add(first, TransactionScenario.ORDERS);
        assertConcurrent(scenario.initAgain(null));
        assertEquals(first.next(), scenario.markers.get(0).producer());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, scenario.initAgain(null).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.endInPlace(first, true).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.end(first, true).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.end(first, false).rejection().error(),
                "an abort would return a new epoch");
        scenario.writeMarkers();
        assertEquals(first.next().next(), scenario.init());
    }

    @Test
    void aProducerContinuesWithTheNextEpoch() {
        ProducerIdAndEpoch second = TransactionScenario.producer(scenario.initAgain(first));
        assertEquals(first.next(), second);
        assertEquals(second, TransactionScenario.producer(scenario.initAgain(first)), "its response was lost");
        scenario.add(second, TransactionScenario.ORDERS);
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.initAgain(first).rejection().error(), "a delayed copy");
        assertEquals("Ongoing", scenario.state());
    }

    /** Its id has expired, and it continues with the old producer id. */
    @Test
    void aRepeatedInitOfAnUnknownProducerIsNotFenced() {
        TransactionScenario other = new TransactionScenario();
        ProducerIdAndEpoch gone = new ProducerIdAndEpoch(77, (short) 3);
        ProducerIdAndEpoch renewed = TransactionScenario.producer(other.initAgain(gone));
        assertEquals(renewed, TransactionScenario.producer(other.initAgain(gone)), "its response was lost");
    }

    @Test
    void anInitThatAbortsATransactionKeepsTheProducer() {
        scenario.add(first, TransactionScenario.ORDERS);
        assertConcurrent(scenario.initAgain(first));
        scenario.writeMarkers();
        assertEquals(first.next(), TransactionScenario.producer(scenario.initAgain(first)));
    }

    /** KAFKA-18660, in the first protocol: only takeovers use up epochs. */
    @Test
    void theLastEpochIsFollowedByAnotherId() {
        ProducerIdAndEpoch producer = first;
        while (!producer.isExhausted()) {
            producer = scenario.init();
        }
        scenario.hasIds = false;
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, scenario.initAgain(null).rejection().error());
        scenario.hasIds = true;
        ProducerIdAndEpoch next = TransactionScenario.producer(scenario.initAgain(producer));
        assertNotEquals(first.id(), next.id());
        assertEquals(0, next.epoch());
        assertEquals(next, TransactionScenario.producer(scenario.initAgain(producer)), "its response was lost");
    }

    @Test
    void aTransactionIsAbortedAfterItsTimeout() {
        scenario.add(first, TransactionScenario.ORDERS);
        scenario.pass(TransactionScenario.TIMEOUT_MS - TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("Ongoing", scenario.state());
        scenario.pass(2 * TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", scenario.state());
        scenario.writeMarkers();
        assertEquals(ErrorCode.PRODUCER_FENCED, scenario.endInPlace(first, true).rejection().error());
        assertEquals(ErrorCode.INVALID_TXN_STATE, scenario.end(first, true).rejection().error());
        assertEquals(first.next(), scenario.end(first, false).response(), "the repeated abort returns the next epoch");
    }

    @Test
    void anotherPartitionDoesNotExtendTheTransactionTimeout() {
        scenario.add(first, TransactionScenario.ORDERS);
        scenario.pass(TransactionScenario.TIMEOUT_MS / 2);
        scenario.add(first, TransactionScenario.REFUNDS);
        scenario.pass(TransactionScenario.TIMEOUT_MS / 2 + TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", scenario.state());
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR_MS, 0, HOUR_MS})
    void failoverRestartsTheTransactionTimeoutOnAnyWallClock(long aheadMs) {
        scenario.add(first, TransactionScenario.ORDERS);
        scenario.pass(TransactionScenario.TIMEOUT_MS / 2);
        scenario.clock.jumpWallMillis(aheadMs);
        scenario.failOver();
        scenario.pass(TransactionScenario.TIMEOUT_MS - TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("Ongoing", scenario.state());
        scenario.pass(2 * TransactionScenario.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", scenario.state());
    }

    @Test
    void aTimeoutHasToBeWithinTheMaximum() {
        for (int timeoutMs : new int[] {-1, 0, TransactionScenario.MAX_TIMEOUT_MS + 1}) {
            assertEquals(ErrorCode.INVALID_TRANSACTION_TIMEOUT, scenario
                    .submit(coordinator -> coordinator.init(TransactionScenario.ID, timeoutMs, null)).rejection()
                    .error());
        }
    }

    @Test
    void anIdWithoutTransactionsIsRemoved() {
        scenario.add(first, TransactionScenario.ORDERS);
        scenario.endInPlace(first, true);
        scenario.pass(TransactionScenario.EXPIRATION_MS);
        assertEquals("PrepareCommit", scenario.state(), "a decision is never forgotten");
        scenario.writeMarkers();
        scenario.pass(TransactionScenario.EXPIRATION_MS - TransactionScenario.EXPIRATION_CHECK_MS);
        assertEquals("CompleteCommit", scenario.state());
        scenario.pass(2 * TransactionScenario.EXPIRATION_CHECK_MS);
        assertEquals("none", scenario.state());
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                scenario.add(first, TransactionScenario.ORDERS).rejection().error());
        assertEquals(first.id() + 1, scenario.init().id());
    }

    @Test
    void transactionsAreListedByStateProducerAndDuration() {
        scenario.add(first, TransactionScenario.ORDERS);
        scenario.pass(5_000);
        assertEquals(1, listed(ListTransactionsRequest.builder().build()));
        assertEquals(1, listed(ListTransactionsRequest.builder().stateFilters(List.of("Ongoing"))
                .producerIdFilters(List.of(first.id())).durationFilter(4_000).build()));
        assertEquals(0, listed(ListTransactionsRequest.builder().stateFilters(List.of("Empty")).build()));
        assertEquals(0, listed(ListTransactionsRequest.builder().producerIdFilters(List.of(7L)).build()));
        assertEquals(0, listed(ListTransactionsRequest.builder().durationFilter(6_000).build()));
    }

    private int listed(ListTransactionsRequest request) {
        return scenario.submit(coordinator -> coordinator.list(new TransactionFilter(request, id -> true))).response()
                .size();
    }

    private static void assertConcurrent(RecordingReply<InitProducerIdResponse> reply) {
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS.code(), reply.response().errorCode());
    }
}
