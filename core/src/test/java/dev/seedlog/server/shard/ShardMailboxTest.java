package dev.seedlog.server.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.ShardMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardMailboxTest {

    private static final int CAPACITY = Mailboxes.CAPACITY;

    private final Mailboxes[] mailboxes = Mailboxes.ofTwo();
    private final List<List<Integer>> heard = List.of(new ArrayList<>(), new ArrayList<>());
    private final ShardMailbox[] shardMailboxes = {mailbox(0), mailbox(1)};

    private record Said(int number) implements ShardMessage {
    }

    private ShardMailbox mailbox(int shard) {
        return new ShardMailbox(mailboxes[shard], (from, message) -> heard.get(shard).add(((Said) message).number()));
    }

    private void say(int shard, int... numbers) {
        for (int number : numbers) {
            shardMailboxes[shard].send(1 - shard, new Said(number));
        }
    }

    /** Runs a turn of a shard, which receives messages and sends its own. */
    private void turn(int shard) {
        for (int left = mailboxes[shard].in.size(); left > 0; left--) {
            shardMailboxes[shard].onMail(1 - shard, mailboxes[shard].take());
        }
        shardMailboxes[shard].endTurn();
    }

    @Test
    void sendsTheMessagesOfATurnTogether() {
        say(0, 1, 2, 3);
        turn(0);
        assertEquals(1, mailboxes[1].in.size());
        turn(1);
        assertEquals(List.of(1, 2, 3), heard.get(1));
    }

    @Test
    void sendsNothingWithoutMessages() {
        turn(0);
        assertEquals(0, mailboxes[1].in.size());
    }

    @Test
    void sendsReceiptsWithMessages() {
        say(0, 1);
        turn(0);
        say(1, 7, 8);
        turn(1);
        assertEquals(1, mailboxes[0].in.size());
        turn(0);
        assertEquals(List.of(7, 8), heard.get(0));
        assertEquals(0, mailboxes[1].in.size(), "a receipt is not acknowledged");
    }

    @Test
    void delaysMessagesThatAreNotUrgent() {
        shardMailboxes[0].sendWithNext(1, new Said(1));
        turn(0);
        assertEquals(0, mailboxes[1].in.size());
        assertFalse(shardMailboxes[0].congested());
        say(0, 2);
        shardMailboxes[0].sendWithNext(1, new Said(3));
        turn(0);
        turn(1);
        assertEquals(List.of(1, 2, 3), heard.get(1));
    }

    @Test
    void sendsDelayedMessagesOnRequest() {
        shardMailboxes[0].sendWaiting(1);
        turn(0);
        assertEquals(0, mailboxes[1].in.size(), "nothing waits");
        shardMailboxes[0].sendWithNext(1, new Said(1));
        turn(0);
        shardMailboxes[0].sendWaiting(1);
        turn(0);
        turn(1);
        assertEquals(List.of(1), heard.get(1));
    }

    @Test
    void sendsASeparateReceiptWhenHalfTheMailboxIsFull() {
        shardMailboxes[0].sendWithNext(1, new Said(1));
        say(1, 7);
        turn(1);
        turn(0);
        assertEquals(0, mailboxes[1].in.size());
        say(1, 8);
        turn(1);
        turn(0);
        assertEquals(1, mailboxes[1].in.size(), "one receipt for both");
        turn(1);
        assertEquals(List.of(1), heard.get(1), "the message that was not urgent was sent with it");
        assertEquals(0, mailboxes[1].outstanding);
        assertEquals(0, mailboxes[0].in.size(), "a receipt is not acknowledged");
    }

    @Test
    void sendsManyDelayedMessagesWithoutAnUrgentOne() {
        for (int number = 1; number <= ShardMailbox.MAX_WAITING; number++) {
            assertEquals(0, mailboxes[1].in.size());
            shardMailboxes[0].sendWithNext(1, new Said(number));
            turn(0);
        }
        turn(1);
        assertEquals(ShardMailbox.MAX_WAITING, heard.get(1).size());
    }

    @Test
    void sendsInOrderAfterAFullMailbox() {
        for (int number = 1; number <= CAPACITY + 2; number++) {
            say(0, number);
            turn(0);
        }
        assertTrue(shardMailboxes[0].congested());
        turn(1);
        assertEquals(List.of(1, 2, 3, 4), heard.get(1));
        turn(0);
        assertFalse(shardMailboxes[0].congested());
        turn(1);
        assertEquals(List.of(1, 2, 3, 4, 5, 6), heard.get(1));
    }

    @Test
    void twoShardsWithFullMailboxesMakeProgress() {
        for (int number = 1; number <= 7; number++) {
            say(0, number);
            shardMailboxes[0].endTurn();
            say(1, -number);
            shardMailboxes[1].endTurn();
        }
        for (int i = 0; i < 4; i++) {
            turn(0);
            turn(1);
        }
        assertEquals(List.of(-1, -2, -3, -4, -5, -6, -7), heard.get(0));
        assertEquals(List.of(1, 2, 3, 4, 5, 6, 7), heard.get(1));
    }
}
