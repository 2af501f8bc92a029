package dev.seedlog.real;

import dev.seedlog.env.AuditBacklog;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Shards;
import dev.seedlog.real.base.Parking;
import java.util.ArrayDeque;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntFunction;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages between one shard (event loop) and the node's other shards. Each ordered pair of shards has a single
 * queue (mailbox) for both requests and replies, which preserves their order.
 *
 * <p>A shard may have at most {@code slots} outstanding requests to any other shard. A queue therefore holds at most
 * {@code slots} requests and {@code slots} replies, and never overflows.
 */
final class RealShards implements Shards {

    /** A reply in a queue. */
    private record Reply(int requests, ShardMessage message) {
    }

    private final int self;
    private final int count;
    private final IntFunction<@Nullable Activity> activities;
    private final int slots;
    private final Route[] routes;
    private final AtomicLongArray totals;

    /**
     * @param queues all mailboxes of the node, {@code [from][to]}
     * @param owners wake the receivers
     */
    RealShards(int self, int count, IntFunction<@Nullable Activity> activities, int slots,
            OneToOneConcurrentArrayQueue<Object>[][] queues, Parking[] owners, AtomicLongArray totals) {
        this.count = count;
        this.activities = activities;
        this.totals = totals;
        this.self = self;
        this.slots = slots;
        this.routes = new Route[owners.length];
        for (int other = 0; other < routes.length; other++) {
            routes[other] = new Route(queues[self][other], queues[other][self], owners[other]);
        }
    }

    /** The mailboxes of a node: {@code [from][to]}. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    static OneToOneConcurrentArrayQueue<Object>[][] mailboxes(int shards, int slots) {
        int capacity = Math.max(2, Math.multiplyExact(slots, 2));
        OneToOneConcurrentArrayQueue<Object>[][] queues = new OneToOneConcurrentArrayQueue[shards][shards];
        for (OneToOneConcurrentArrayQueue<Object>[] from : queues) {
            for (int to = 0; to < shards; to++) {
                from[to] = new OneToOneConcurrentArrayQueue<>(capacity);
            }
        }
        return queues;
    }

    @Override
    public int self() {
        return self;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public @Nullable Activity activityOf(int shard) {
        return activities.apply(shard);
    }

    @Override
    public long memoryBytes() {
        return ProcessMemory.maxBytes();
    }

    @Override
    public AuditBacklog auditBacklog() {
        return ServiceLoader.load(AuditBacklog.class).findFirst().orElse(AuditBacklog.NONE);
    }

    @Override
    public long addTo(NodeTotal total, long bytes) {
        return totals.addAndGet(total.ordinal(), bytes);
    }

    @Override
    public int capacity() {
        return slots;
    }

    @Override
    public boolean trySend(int shard, ShardMessage request) {
        Route route = routes[shard];
        if (route.open == slots) {
            return false;
        }
        route.open++;
        route.staged.add(request);
        return true;
    }

    @Override
    public void reply(int shard, int requests, ShardMessage reply) {
        Route route = routes[shard];
        if (requests < 1 || route.owed < requests) {
            throw new IllegalStateException("shard " + self + " owes shard " + shard + " no reply to " + requests);
        }
        route.owed -= requests;
        route.staged.add(new Reply(requests, reply));
    }

    /** Whether messages have arrived. */
    boolean hasMail() {
        for (Route route : routes) {
            if (!route.in.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Delivers the messages that have arrived. */
    void deliver(ShardProgram program) {
        for (int from = 0; from < routes.length; from++) {
            Route route = routes[from];
            for (int left = route.in.size(); left > 0; left--) {
                Object mail = route.in.poll();
                if (mail instanceof Reply reply) {
                    route.open -= reply.requests();
                    program.onMail(from, reply.message());
                } else {
                    route.owed++;
                    program.onMail(from, (ShardMessage) mail);
                }
            }
        }
    }

    /** Sends the messages of the turn. */
    void release() {
        for (Route route : routes) {
            if (!route.staged.isEmpty()) {
                route.release();
            }
        }
    }

    /** The inbound and outbound queues between this shard and one other shard. */
    private static final class Route {
        private final OneToOneConcurrentArrayQueue<Object> out;
        private final OneToOneConcurrentArrayQueue<Object> in;
        private final Parking receiver;
        private final ArrayDeque<Object> staged = new ArrayDeque<>();
        /** Requests without a delivered reply. */
        private int open;
        /** Requests of the other shard without a reply. */
        private int owed;

        private Route(OneToOneConcurrentArrayQueue<Object> out, OneToOneConcurrentArrayQueue<Object> in,
                Parking receiver) {
            this.out = out;
            this.in = in;
            this.receiver = receiver;
        }

        private void release() {
            for (Object mail = staged.poll(); mail != null; mail = staged.poll()) {
                if (!out.offer(mail)) {
                    throw new IllegalStateException("a mailbox overflowed in spite of its reservations");
                }
            }
            receiver.wake();
        }
    }
}
