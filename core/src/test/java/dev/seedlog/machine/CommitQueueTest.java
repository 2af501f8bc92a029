package dev.seedlog.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.InvariantViolation;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitQueueTest {

    private static final Rejection TIMED_OUT = Rejection.of(ErrorCode.REQUEST_TIMED_OUT);
    private static final Rejection LOST = Rejection.of(ErrorCode.NOT_CONTROLLER);

    private final CommitQueue queue = new CommitQueue(3);
    private final List<String> told = new ArrayList<>();

    @Test
    void aResponseWaitsForTheCommitOfTheStateItRead() {
        hold("a", 5, 100);
        hold("b", 7, 100);
        queue.committed(4);
        assertEquals(List.of(), told);
        queue.committed(6);
        assertEquals(List.of("a"), told);
        queue.committed(7);

        assertEquals(List.of("a", "b"), told);
        assertEquals(ReplicatedStateMachine.NEVER, queue.nextDeadlineNanos());
    }

    @Test
    void completesCommittedCommandsImmediately() {
        queue.committed(5);
        hold("a", 5, 100);

        assertEquals(List.of("a"), told);
    }

    @Test
    void anExpiredDeadlineFailsOnlyItsRequest() {
        hold("a", 5, 300);
        hold("b", 5, 200);
        hold("c", 5, 400);
        assertEquals(200, queue.nextDeadlineNanos());
        queue.expire(300, TIMED_OUT);
        assertEquals(List.of("b REQUEST_TIMED_OUT", "a REQUEST_TIMED_OUT"), told);
        queue.committed(5);

        assertEquals("c", told.get(2));
        assertEquals(3, told.size());
    }

    @Test
    void theEndOfTheEpochFailsAllPendingRequests() {
        hold("a", 5, 100);
        hold("b", 5, 50);
        queue.expire(50, TIMED_OUT);
        queue.abort(LOST);
        queue.committed(10);

        assertEquals(List.of("b REQUEST_TIMED_OUT", "a NOT_CONTROLLER"), told);
        assertEquals(0, queue.size());
    }

    @Test
    void anErrorWaitsForTheCommitToo() {
        queue.holdRejection(5, 100, new Rejection(ErrorCode.TOPIC_ALREADY_EXISTS, "no"), reply("a"));
        assertEquals(List.of(), told);
        queue.committed(5);

        assertEquals(List.of("a TOPIC_ALREADY_EXISTS"), told);
    }

    @Test
    void theQueueIsBoundedAndTimeoutsFreeItsCapacity() {
        hold("a", 5, 100);
        hold("b", 5, 200);
        assertFalse(queue.isFullFor(null));
        hold("c", 5, 300);
        assertTrue(queue.isFullFor(null));
        queue.expire(100, TIMED_OUT);

        assertFalse(queue.isFullFor(null));
    }

    @Test
    void aUserWithLargeResultsReachesOnlyItsOwnLimit() {
        Client greedy = new Client("greedy");
        queue.hold(5, 100, "x".repeat(Client.MAX_BYTES), greedy);

        assertEquals(Client.MAX_BYTES, greedy.chargedBytes);
        assertTrue(queue.isFullFor(new Client("greedy")));
        assertFalse(queue.isFullFor(new Client("modest")));
        assertFalse(queue.isFullFor(null));

        greedy.onAbandoned.run();

        assertFalse(queue.isFullFor(greedy));
        assertEquals(0, queue.size());
    }

    @Test
    void anEarlierStepCountsAsItsRequestsUserAndSurvivesADisconnection() {
        Client client = new Client("client");
        queue.hold(5, 100, "x".repeat(Client.MAX_BYTES), client.<String>forStep(told::add));
        client.onAbandoned.run();
        assertTrue(queue.isFullFor(client));

        queue.committed(5);

        assertEquals(1, told.size());
        assertFalse(queue.isFullFor(client));
    }

    /** Each command that a callback submits reports the high watermark again. */
    @Test
    void callbacksThatSubmitCommandsDoNotNest() {
        int responses = 50_000;
        for (int i = 0; i < responses; i++) {
            queue.hold(5, 100, "a", Reply.of(response -> {
                queue.committed(5);
                told.add(response);
            }, rejection -> {}));
        }

        queue.committed(5);

        assertEquals(responses, told.size());
    }

    @Test
    void responsesKeepTheOrderOfTheLog() {
        hold("a", 5, 100);

        assertThrows(InvariantViolation.class, () -> hold("b", 4, 100));
    }

    private void hold(String name, long offset, long deadline) {
        queue.hold(offset, deadline, name, reply(name));
    }

    /** A request whose results take one byte per character. */
    private static final class Client implements Reply<String>, Requester {
        static final int MAX_BYTES = 10_000;

        private final String user;
        private long chargedBytes;
        private Runnable onAbandoned = () -> {};

        Client(String user) {
            this.user = user;
        }

        @Override
        public void respond(String response) {
        }

        @Override
        public void reject(Rejection rejection) {
        }

        @Override
        public void whenAbandoned(Runnable action) {
            onAbandoned = action;
        }

        @Override
        public Requester requester() {
            return this;
        }

        @Override
        public String user() {
            return user;
        }

        @Override
        public long maxWaitingBytes() {
            return MAX_BYTES;
        }

        @Override
        public boolean holdsTooMuch() {
            return false;
        }

        @Override
        public long charge(Object result) {
            chargedBytes = result.toString().length();
            return chargedBytes;
        }
    }

    private Reply<String> reply(String name) {
        return new Reply<>() {
            @Override
            public void respond(String response) {
                told.add(response);
            }

            @Override
            public void reject(Rejection rejection) {
                told.add(name + " " + rejection.error());
            }
        };
    }
}
