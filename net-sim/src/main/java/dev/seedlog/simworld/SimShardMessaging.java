package dev.seedlog.simworld;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.AuditBacklog;
import dev.seedlog.env.NodeTotal;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.Shards;
import dev.seedlog.simworld.engine.RandomValues;
import dev.seedlog.simworld.engine.SimContext;
import dev.seedlog.simworld.engine.SimOptions;
import dev.seedlog.simworld.engine.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates message passing between shards. Each message has a random delay, but messages from one shard to another
 * arrive in order.
 */
final class SimShardMessaging implements Shards {

    private static final int SLOW_FACTOR = 100;

    private final SimContext context;
    private final SimProcess process;
    private final ShardTrace trace;
    private final InputQueue input;
    private final int self;
    private final List<SimShardMessaging> mailboxes;
    private final Supplier<@Nullable Activity> activity;
    private final RandomSource random;
    private final int[] outstanding;
    private final int[] owed;
    private final long[] lastArrival;
    private final List<Mail> leaving = new ArrayList<>();
    @LateInit
    private ShardProgram program;

    /** A message; {@code responded} is the number of requests that it replies to, 0 for a request. */
    private record Mail(int to, ShardMessage message, int responded) {
    }

    /** The mailbox of the shard {@code self}. {@code mailboxes} are those of all shards, including later ones. */
    SimShardMessaging(SimContext context, SimProcess process, ShardTrace trace, InputQueue input, int self,
            List<SimShardMessaging> mailboxes, Supplier<@Nullable Activity> activity) {
        int shards = process.loopCount();
        this.context = context;
        this.process = process;
        this.trace = trace;
        this.input = input;
        this.self = self;
        this.mailboxes = mailboxes;
        this.activity = activity;
        this.random = process.random().fork("mail/" + self);
        this.outstanding = new int[shards];
        this.owed = new int[shards];
        this.lastArrival = new long[shards];
    }

    /** Sets the program that receives the messages. */
    void deliverTo(ShardProgram receiver) {
        program = receiver;
    }

    @Override
    public int self() {
        return self;
    }

    @Override
    public int count() {
        return process.shardCount();
    }

    @Override
    public @Nullable Activity activityOf(int shard) {
        return mailboxes.get(shard).activity.get();
    }

    @Override
    public long memoryBytes() {
        return process.machine().memoryBytes();
    }

    @Override
    public AuditBacklog auditBacklog() {
        return process.machine().auditBacklog();
    }

    @Override
    public long addTo(NodeTotal total, long bytes) {
        return process.addTo(total, bytes);
    }

    @Override
    public int capacity() {
        return context.options().eventLoop().mailboxCapacity();
    }

    @Override
    public boolean trySend(int to, ShardMessage request) {
        if (outstanding[to] >= capacity()) {
            return false;
        }
        outstanding[to]++;
        leaving.add(new Mail(to, request, 0));
        return true;
    }

    @Override
    public void reply(int to, int requests, ShardMessage reply) {
        if (requests < 1 || owed[to] < requests) {
            throw new IllegalStateException(
                    "shard " + self() + " cannot reply to shard " + to + ": invalid request count " + requests);
        }
        owed[to] -= requests;
        leaving.add(new Mail(to, reply, requests));
    }

    /** Whether nothing waits for the end of the turn. */
    boolean isIdle() {
        return leaving.isEmpty();
    }

    void release() {
        SimOptions.EventLoopOptions options = context.options().eventLoop();
        for (Mail mail : leaving) {
            long delay = RandomValues.between(random, 1, options.maxShardMessageNanos());
            if (RandomValues.chance(random, options.slowShardMessagePermille())) {
                delay *= SLOW_FACTOR;
            }
            lastArrival[mail.to] = Math.max(lastArrival[mail.to], context.nowNanos() + delay);
            SimShardMessaging box = mailboxes.get(mail.to);
            context.queue().at(lastArrival[mail.to], () -> box.arrived(self(), mail));
        }
        leaving.clear();
    }

    private void arrived(int from, Mail mail) {
        if (process.alive()) {
            input.add(() -> {
                if (mail.responded > 0) {
                    outstanding[from] -= mail.responded;
                } else {
                    owed[from]++;
                }
                trace.note(Trace.Kind.MAIL, from, mail.responded);
                program.onMail(from, mail.message);
            });
        }
    }
}
