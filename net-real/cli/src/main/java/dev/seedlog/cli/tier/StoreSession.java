package dev.seedlog.cli.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.LoopEnd;
import dev.seedlog.env.Network;
import dev.seedlog.env.NodeControl;
import dev.seedlog.env.ShardMessage;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.real.RealNode;
import dev.seedlog.real.RealNodeOptions;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives a command a blocking API for object store requests, callable from any thread. Requests run on an event loop,
 * and are retried if the object store fails or the data being read is corrupted in transit.
 */
final class StoreSession implements AutoCloseable {

    private static final int MAX_ATTEMPTS = 4;
    private static final long BACKOFF_MS = 300;
    /** Each of these threads has one request in flight, and so at most one chunk in memory. */
    private static final int THREADS = 8;

    private final CompletableFuture<Network> network = new CompletableFuture<>();
    private final CompletableFuture<CommandFailure> fatal = new CompletableFuture<>();
    /** The calls that wait. A future that outlives them would keep their results. */
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final RealNode loop;

    /** The result of a request: either a value or an error concerning the requested object. */
    record Result<T>(@Nullable T value, @Nullable StoreError error) {

        /** The value; a {@link CommandFailure} if there is an error. */
        T get() {
            if (error != null) {
                throw CommandFailure.failed(error.toString());
            }
            return requireNonNull(value);
        }

        boolean failedWith(StoreError.Kind kind) {
            return error != null && error.kind() == kind;
        }
    }

    StoreSession(CompletableFuture<Void> interruption) {
        fatal.thenRun(() -> waiting.forEach(call -> call.completeExceptionally(fatal.join())));
        interruption.thenRun(() -> fatal.complete(new CommandFailure(CommandFailure.Kind.INTERRUPTED, "interrupted")));
        this.loop = RealNode.start(RealNodeOptions.named("store"), (env, control) -> {
            network.complete(env.network());
            return new IdleProgram(control);
        }, new LoopEnd(fatal));
    }

    /** Opens the object store at a location. Must be called on the event loop, that is, from within a request. */
    ObjectStore open(ObjectStoreConfig config) {
        return network.join().objectStore(config);
    }

    /**
     * Sends a request that may be repeated, and waits for its result.
     *
     * @throws CommandFailure if the object store does not respond, and after Ctrl-C
     */
    <T> Result<T> call(Consumer<StoreDone<T>> request) {
        for (int attempt = 1;; attempt++) {
            CompletableFuture<Result<T>> pending = new CompletableFuture<>();
            loop.execute(() -> request.accept(StoreDone.of(value -> pending.complete(new Result<>(value, null)),
                    error -> pending.complete(new Result<>(null, error)))));
            Result<T> result = await(pending);
            if (result.failedWith(StoreError.Kind.UNAVAILABLE) || result.failedWith(StoreError.Kind.THROTTLED)) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new CommandFailure(CommandFailure.Kind.UNAVAILABLE, String.valueOf(result.error()));
                }
                await(new CompletableFuture<Boolean>().completeOnTimeout(true, BACKOFF_MS * attempt,
                        TimeUnit.MILLISECONDS));
            } else if (attempt == MAX_ATTEMPTS || !result.failedWith(StoreError.Kind.CORRUPT)) {
                return result;
            }
        }
    }

    /** Applies a function that makes calls to several items at a time. It must not use this method itself. */
    <T, R> List<R> map(Collection<T> items, Function<T, R> function) {
        return items.stream().map(item -> CompletableFuture.supplyAsync(() -> function.apply(item), threads)).toList()
                .stream().map(this::await).toList();
    }

    private <T> T await(CompletableFuture<T> pending) {
        waiting.add(pending);
        try {
            if (fatal.isDone()) {
                throw fatal.join();
            }
            return pending.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CommandFailure failure ? failure : e;
        } finally {
            waiting.remove(pending);
        }
    }

    @Override
    public void close() {
        fatal.complete(CommandFailure.failed("the command has ended"));
        threads.shutdownNow();
        loop.close();
    }

    /** A no-op program, so that the event loop runs only the tasks that the session submits. */
    private record IdleProgram(NodeControl control) implements ShardProgram {

        @Override
        public void start() {
            // Requests arrive as tasks.
        }

        @Override
        public void onMail(int fromShard, ShardMessage message) {
            // There is only one shard.
        }

        @Override
        public void endTurn() {
            // A store sends its requests by itself.
        }

        @Override
        public void stop() {
            control.stopped();
        }
    }
}
