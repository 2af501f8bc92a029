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

    private final TransactionStory story = new TransactionStory();
    private final ProducerIdAndEpoch first = story.init();

    @Test
    void aNewProducerFencesTheLast() {
        ProducerIdAndEpoch second = story.init();
        assertEquals(first.next(), second);
        assertEquals(ErrorCode.PRODUCER_FENCED, story.add(first, TransactionStory.ORDERS).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.initAgain(first).rejection().error());
    }

    /** Seed 20261225306609: the request waited 16 s for producer ids, and its retry was successful meanwhile. */
    @Test
    void anInitThatWaitedForProducerIdsFencesNoProducer() {
        story.add(first, TransactionStory.ORDERS);
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, story.initAfterWaiting().rejection().error());
        assertEquals(first.next(), story.end(first, true).response());
    }

    @Test
    void anInitThatWaitedForProducerIdsTakesAnUnknownId() {
        assertEquals(0, TransactionStory.producer(new TransactionStory().initAfterWaiting()).epoch());
    }

    /** KAFKA-19367 */
    @Test
    void anOngoingTransactionIsAbortedAndRaisesTheEpochOnce() {
        story.add(first, TransactionStory.ORDERS);
        assertConcurrent(story.initAgain(null));
        assertEquals(first.next(), story.markers.get(0).producer());
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, story.initAgain(null).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.endInPlace(first, true).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.end(first, true).rejection().error());
        assertEquals(ErrorCode.PRODUCER_FENCED, story.end(first, false).rejection().error(),
                "an abort would return a new epoch");
        story.writeMarkers();
        assertEquals(first.next().next(), story.init());
    }

    @Test
    void aProducerContinuesWithTheNextEpoch() {
        ProducerIdAndEpoch second = TransactionStory.producer(story.initAgain(first));
        assertEquals(first.next(), second);
        assertEquals(second, TransactionStory.producer(story.initAgain(first)), "its response was lost");
        story.add(second, TransactionStory.ORDERS);
        assertEquals(ErrorCode.PRODUCER_FENCED, story.initAgain(first).rejection().error(), "a delayed copy");
        assertEquals("Ongoing", story.state());
    }

    /** Its id has expired, and it continues with the old producer id. */
    @Test
    void aRepeatedInitOfAnUnknownProducerIsNotFenced() {
        TransactionStory other = new TransactionStory();
        ProducerIdAndEpoch gone = new ProducerIdAndEpoch(77, (short) 3);
        ProducerIdAndEpoch renewed = TransactionStory.producer(other.initAgain(gone));
        assertEquals(renewed, TransactionStory.producer(other.initAgain(gone)), "its response was lost");
    }

    @Test
    void anInitThatAbortsATransactionKeepsTheProducer() {
        story.add(first, TransactionStory.ORDERS);
        assertConcurrent(story.initAgain(first));
        story.writeMarkers();
        assertEquals(first.next(), TransactionStory.producer(story.initAgain(first)));
    }

    /** KAFKA-18660, in the first protocol: only takeovers use up epochs. */
    @Test
    void theLastEpochIsFollowedByAnotherId() {
        ProducerIdAndEpoch producer = first;
        while (!producer.isExhausted()) {
            producer = story.init();
        }
        story.hasIds = false;
        assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, story.initAgain(null).rejection().error());
        story.hasIds = true;
        ProducerIdAndEpoch next = TransactionStory.producer(story.initAgain(producer));
        assertNotEquals(first.id(), next.id());
        assertEquals(0, next.epoch());
        assertEquals(next, TransactionStory.producer(story.initAgain(producer)), "its response was lost");
    }

    @Test
    void aTransactionIsAbortedAfterItsTimeout() {
        story.add(first, TransactionStory.ORDERS);
        story.pass(TransactionStory.TIMEOUT_MS - TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("Ongoing", story.state());
        story.pass(2 * TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", story.state());
        story.writeMarkers();
        assertEquals(ErrorCode.PRODUCER_FENCED, story.endInPlace(first, true).rejection().error());
        assertEquals(ErrorCode.INVALID_TXN_STATE, story.end(first, true).rejection().error());
        assertEquals(first.next(), story.end(first, false).response(), "the repeated abort returns the next epoch");
    }

    @Test
    void anotherPartitionDoesNotExtendTheTransactionTimeout() {
        story.add(first, TransactionStory.ORDERS);
        story.pass(TransactionStory.TIMEOUT_MS / 2);
        story.add(first, TransactionStory.REFUNDS);
        story.pass(TransactionStory.TIMEOUT_MS / 2 + TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", story.state());
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR_MS, 0, HOUR_MS})
    void failoverRestartsTheTransactionTimeoutOnAnyWallClock(long aheadMs) {
        story.add(first, TransactionStory.ORDERS);
        story.pass(TransactionStory.TIMEOUT_MS / 2);
        story.clock.jumpWallMillis(aheadMs);
        story.failOver();
        story.pass(TransactionStory.TIMEOUT_MS - TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("Ongoing", story.state());
        story.pass(2 * TransactionStory.TIMEOUT_CHECK_MS);
        assertEquals("PrepareAbort", story.state());
    }

    @Test
    void aTimeoutHasToBeWithinTheMaximum() {
        for (int timeoutMs : new int[] {-1, 0, TransactionStory.MAX_TIMEOUT_MS + 1}) {
            assertEquals(ErrorCode.INVALID_TRANSACTION_TIMEOUT, story
                    .submit(coordinator -> coordinator.init(TransactionStory.ID, timeoutMs, null)).rejection().error());
        }
    }

    @Test
    void anIdWithoutTransactionsIsRemoved() {
        story.add(first, TransactionStory.ORDERS);
        story.endInPlace(first, true);
        story.pass(TransactionStory.EXPIRATION_MS);
        assertEquals("PrepareCommit", story.state(), "a decision is never forgotten");
        story.writeMarkers();
        story.pass(TransactionStory.EXPIRATION_MS - TransactionStory.EXPIRATION_CHECK_MS);
        assertEquals("CompleteCommit", story.state());
        story.pass(2 * TransactionStory.EXPIRATION_CHECK_MS);
        assertEquals("none", story.state());
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                story.add(first, TransactionStory.ORDERS).rejection().error());
        assertEquals(first.id() + 1, story.init().id());
    }

    @Test
    void transactionsAreListedByStateProducerAndDuration() {
        story.add(first, TransactionStory.ORDERS);
        story.pass(5_000);
        assertEquals(1, listed(ListTransactionsRequest.builder().build()));
        assertEquals(1, listed(ListTransactionsRequest.builder().stateFilters(List.of("Ongoing"))
                .producerIdFilters(List.of(first.id())).durationFilter(4_000).build()));
        assertEquals(0, listed(ListTransactionsRequest.builder().stateFilters(List.of("Empty")).build()));
        assertEquals(0, listed(ListTransactionsRequest.builder().producerIdFilters(List.of(7L)).build()));
        assertEquals(0, listed(ListTransactionsRequest.builder().durationFilter(6_000).build()));
    }

    private int listed(ListTransactionsRequest request) {
        return story.submit(coordinator -> coordinator.list(new TransactionFilter(request))).response().size();
    }

    private static void assertConcurrent(RecordingReply<InitProducerIdResponse> reply) {
        assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS.code(), reply.response().errorCode());
    }
}
