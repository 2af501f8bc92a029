package dev.seedlog.cli.client;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.ConfigException;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.MetadataCalls;
import dev.seedlog.env.NetworkException;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a command a blocking API for calling the cluster. The underlying clients run on an event loop in another
 * thread. Every blocking method throws {@link CommandFailure} if authentication fails or the user presses Ctrl-C.
 *
 * <p>The {@code action} parameters are verb phrases, such as "create topic 'orders'". Error messages start with
 * "cannot", followed by the action.
 */
public final class ClientSession implements AutoCloseable {

    /** The time that a command has after Ctrl-C to receive its last responses. */
    public static final Duration GRACE_AFTER_INTERRUPT = Duration.ofSeconds(3);

    private final ConnectionSettings settings;
    private final CompletableFuture<Void> interruption;
    private final CompletableFuture<CommandFailure> fatal = new CompletableFuture<>();
    private final CompletableFuture<SessionProgram> program = new CompletableFuture<>();
    /** Gets a permit after each event that a waiting thread may wait for. */
    private final Semaphore events = new Semaphore(0);
    private final WaitNotices notices;
    private final RealNode loop;

    ClientSession(ConnectionSettings settings, CompletableFuture<Void> interruption, WaitNotices notices) {
        this.notices = notices;
        this.settings = settings;
        this.interruption = interruption;
        interruption.thenRun(events::release);
        fatal.thenRun(events::release);
        this.loop = RealNode.start(RealNodeOptions.named("client"), this::createProgram, new LoopEnd(fatal));
    }

    private SessionProgram createProgram(ShardEnv env, NodeControl control) {
        try {
            SessionProgram created = new SessionProgram(env, control, settings, fatal::complete);
            program.complete(created);
            return created;
        } catch (ConfigException e) {
            fatal.complete(new CommandFailure(CommandFailure.Kind.USAGE, e.problems()));
            throw e;
        } catch (NetworkException e) {
            fatal.complete(
                    CommandFailure.usage("cannot use the client's " + requireNonNull(e.getCause()).getMessage()));
            throw e;
        }
    }

    /** Waits for the first response of a bootstrap server. */
    void connect() {
        CommandFailure failure = start("connect", MetadataCalls.describe(List.of())).failure();
        if (failure != null) {
            // The failure of the connection says more than that of the request.
            throw fatal.getNow(failure);
        }
        execute(clients -> clients.failures().onBootstrapped());
    }

    /** The value of {@code --timeout}. */
    public Duration timeout() {
        return settings.timeout();
    }

    /** The client properties that any user needs to reach this cluster. Excludes credentials and keys. */
    public Map<String, String> sharedProperties() {
        return settings.sharedProperties();
    }

    /** Sends a call that may be repeated and has a result, and waits for the result. */
    public <T> T call(String action, AdminCall<T> call) {
        return start(action, call).get();
    }

    /** Sends a call that must not take effect twice, and waits until it has succeeded. */
    public void change(String action, AdminCall<?> call) {
        startChange(action, call).check();
    }

    /** Sends a call that may be repeated, without waiting. */
    public <T> Pending<T> start(String action, AdminCall<T> call) {
        return start(action, call, timeout());
    }

    /** Sends a call that may be repeated, with another time limit than {@code --timeout}, without waiting. */
    public <T> Pending<T> start(String action, AdminCall<T> call, Duration limit) {
        return startTask(action, (clients, listener) -> clients.admin().call(call, limit.toNanos(), listener));
    }

    /** Starts a task on the event loop that may be repeated and ends as a call does, without waiting. */
    public <T> Pending<T> startTask(String action, BiConsumer<SessionProgram, AdminListener<T>> task) {
        Pending<T> pending = new Pending<>(this, action, false);
        execute(clients -> task.accept(clients, pending.listener(clients)));
        return pending;
    }

    /** Sends a call that must not take effect twice, without waiting. */
    public <T> Pending<T> startChange(String action, AdminCall<T> call) {
        Pending<T> pending = new Pending<>(this, action, true);
        execute(clients -> clients.admin().callOnce(call, pending.listener(clients)));
        return pending;
    }

    /** Runs a task on the event loop, without waiting. Tasks run in order. */
    public void execute(Consumer<SessionProgram> task) {
        loop.execute(() -> task.accept(program.join()));
    }

    /** Makes the current wait and all later ones throw; from any thread. */
    public void fail(CommandFailure failure) {
        fatal.complete(failure);
    }

    /** Whether Ctrl-C or SIGTERM has arrived. */
    public boolean isInterrupted() {
        return interruption.isDone();
    }

    /**
     * Lets time pass.
     *
     * @return false after Ctrl-C
     */
    public boolean sleep(long durationMs) {
        return !awaitUntil(this::isInterrupted, Duration.ofMillis(durationMs));
    }

    /** Makes the waiting thread check its condition again; from any thread. */
    public void signal() {
        events.release();
    }

    /**
     * Waits for a condition, which is checked after each {@link #signal} and after Ctrl-C. Ctrl-C does not end the wait
     * by itself. Only the command's own thread may wait.
     *
     * @return false after the timeout
     */
    public boolean awaitUntil(BooleanSupplier condition, Duration timeout) {
        long startNanos = System.nanoTime();
        try {
            for (events.drainPermits(); !condition.getAsBoolean(); events.drainPermits()) {
                if (fatal.isDone()) {
                    throw fatal.join();
                }
                if (!events.tryAcquire(timeout.toNanos() - (System.nanoTime() - startNanos), TimeUnit.NANOSECONDS)) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted");
        }
    }

    /**
     * Waits for a condition or for Ctrl-C, without a time limit. A long wait prints a notice.
     *
     * @param what the words after "waiting" in the notice, or null for none; called on the event loop at intervals
     */
    public void awaitUntil(BooleanSupplier condition, Supplier<@Nullable String> what) {
        // The event loop may be blocked in a write to a full pipe, so only one task waits for it.
        AtomicBoolean isQueued = new AtomicBoolean();
        while (!awaitUntil(() -> condition.getAsBoolean() || isInterrupted(), notices.delay())) {
            if (!isQueued.getAndSet(true)) {
                execute(clients -> {
                    String words = what.get();
                    if (words != null) {
                        notices.print(words, clients.failures().describe());
                    }
                    isQueued.set(false);
                });
            }
        }
    }

    /** Later waits print no notice. */
    public void muteWaitNotices() {
        notices.mute();
    }

    @Override
    public void close() {
        loop.close();
        program.thenAccept(SessionProgram::releaseCodecs);
    }
}
