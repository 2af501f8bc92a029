package dev.seedlog.simjvm;

import dev.seedlog.simjvm.hook.HookedThread;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks in order on behalf of other simulated processes. A task runs to completion even if its caller crashes or
 * is paused, so it can safely modify state shared by all processes, such as an in-memory database.
 */
public final class ServerThread implements Runnable {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private @Nullable SimulatedThread thread;
    private boolean isShutDown;

    /** Serves on the calling simulated thread until {@link #shutDown}. */
    @Override
    public void run() {
        SimulatedThread self = SimulatedThread.current();
        thread = self;
        while (!isShutDown || !tasks.isEmpty()) {
            if (tasks.isEmpty()) {
                self.block(SimulatedThread.Wait.DRIVER, HookedThread.FOREVER);
            } else {
                Thread.interrupted();
                self.beginServerTask();
                tasks.remove().run();
            }
        }
    }

    /** Queues a task. The caller is the driver or a simulated thread. */
    public void submit(Runnable task) {
        if (isShutDown) {
            throw new IllegalStateException("the server thread is shut down");
        }
        tasks.add(task);
        if (thread != null) {
            thread.wake(SimulatedThread.Wait.DRIVER);
        }
    }

    /** Blocks a simulated thread until a task has run, and throws the task's exception. An interrupt stays pending. */
    public <T extends @Nullable Object> T call(Callable<T> task) {
        return callOn(this::submit, task);
    }

    static <T extends @Nullable Object> T callOn(Executor server, Callable<T> task) {
        SimulatedThread caller = SimulatedThread.current();
        FutureTask<T> call = new FutureTask<>(task);
        server.execute(() -> {
            call.run();
            caller.wake(SimulatedThread.Wait.DRIVER);
        });
        caller.block(SimulatedThread.Wait.DRIVER, HookedThread.FOREVER);
        try {
            return call.get();
        } catch (ExecutionException | InterruptedException e) {
            // The caller's stack says more than the server's.
            throw Exceptions.rethrow(Objects.requireNonNullElse(e.getCause(), e).fillInStackTrace());
        }
    }

    /** Queues the last task. */
    public void shutDown(Runnable last) {
        submit(last);
        isShutDown = true;
    }

    public boolean isShutDown() {
        return isShutDown;
    }

    /** Interrupts the current task, and runs the queued ones. The driver calls this after the world's last event. */
    public void drain() {
        if (thread != null) {
            thread.interruptAndRun();
        }
    }
}
