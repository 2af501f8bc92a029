package dev.seedlog.server.shard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.Shards;
import java.util.ArrayDeque;

/** The mailboxes of one of two shards, without threads. */
final class Mailboxes implements Shards {

    static final int CAPACITY = 4;

    /** A message in a mailbox, with the number of messages that it responds to. */
    private record Mail(int responded, ShardMessage message) {
    }

    final ArrayDeque<Mail> in = new ArrayDeque<>();
    int outstanding;
    private final int self;
    private Mailboxes other;
    private int owed;

    private Mailboxes(int self) {
        this.self = self;
    }

    static Mailboxes[] ofTwo() {
        Mailboxes[] both = {new Mailboxes(0), new Mailboxes(1)};
        both[0].other = both[1];
        both[1].other = both[0];
        return both;
    }

    ShardMessage take() {
        Mail mail = in.poll();
        outstanding -= mail.responded();
        owed += mail.responded() == 0 ? 1 : 0;
        return mail.message();
    }

    @Override
    public int self() {
        return self;
    }

    @Override
    public int count() {
        return 2;
    }

    @Override
    public long addTo(NodeTotal total, long bytes) {
        throw new UnsupportedOperationException("these shards only exchange messages");
    }

    @Override
    public int capacity() {
        return CAPACITY;
    }

    @Override
    public boolean trySend(int shard, ShardMessage request) {
        if (outstanding == CAPACITY) {
            return false;
        }
        outstanding++;
        return other.in.add(new Mail(0, request));
    }

    @Override
    public void reply(int shard, int requests, ShardMessage reply) {
        owed -= requests;
        assertTrue(requests > 0 && owed >= 0, "only requests are replied to");
        other.in.add(new Mail(requests, reply));
    }
}
