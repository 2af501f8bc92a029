package dev.seedlog.real.plugin;

import dev.seedlog.env.plugin.Plugin;
import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.env.plugin.Plugins;
import dev.seedlog.real.base.HelperThreads;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One plugin and the threads that run it. No other plugin uses these threads. */
final class PluginPool {

    static final int MAX_THREADS = 8;
    /** A connection has at most one task, so this many clients can wait at the same time. */
    static final int MAX_QUEUED_TASKS = 4_096;

    private final String name;
    private final Plugin plugin;
    private final ClassLoader loader;
    private final ThreadPoolExecutor threads;
    private final ThreadPoolExecutor interrupter;

    PluginPool(String nodeName, String name, Plugin plugin) {
        this.name = name;
        this.plugin = plugin;
        this.loader = plugin.getClass().getClassLoader();
        this.threads = HelperThreads.pool(nodeName + "-" + name.replace(' ', '-'), MAX_THREADS);
        this.interrupter = HelperThreads.pool(nodeName + "-plugin-interrupt", 1);
    }

    /** Queues a task. The callbacks run on the task's thread, or immediately if the queue is full. */
    <T> Plugins.Submission submit(Plugins.Task<Plugin, T> task, Consumer<T> onResult,
            Consumer<PluginException> onFailure) {
        Job job = new Job(() -> {
            try {
                onResult.accept(task.run(plugin));
            } catch (PluginException e) {
                onFailure.accept(e);
            } catch (Exception | Error e) {
                onFailure.accept(PluginFailures.of(name, e));
            }
        });
        if (threads.isShutdown() || threads.getQueue().size() >= MAX_QUEUED_TASKS) {
            onFailure.accept(PluginException.retriable("the " + name + " is overloaded"));
        } else {
            threads.execute(job);
        }
        return job;
    }

    /** Starts closing the plugin, and returns the thread that does so. */
    Thread close() {
        threads.shutdownNow();
        Thread closer = new Thread(plugin::close, "plugin-close");
        closer.setContextClassLoader(loader);
        closer.setDaemon(true);
        closer.start();
        return closer;
    }

    /** A task that can be interrupted without affecting the next task on the same thread. */
    private final class Job implements Runnable, Plugins.Submission {
        private final Runnable work;
        private @Nullable Thread runner;

        Job(Runnable work) {
            this.work = work;
        }

        @Override
        public void run() {
            Thread.currentThread().setContextClassLoader(loader);
            runOn(Thread.currentThread());
            try {
                work.run();
            } finally {
                PluginSecrets.endCall();
                runOn(null);
            }
        }

        private synchronized void runOn(@Nullable Thread thread) {
            runner = thread;
        }

        @Override
        public boolean tryWithdraw() {
            return threads.remove(this);
        }

        @Override
        public String interrupt() {
            Thread thread;
            synchronized (this) {
                thread = runner;
            }
            if (thread == null) {
                return "it is no longer running";
            }
            String location = PluginFailures.location(thread.getStackTrace());
            // Interrupting a thread closes its channel, which can block and must therefore not happen on a shard.
            interrupter.execute(this::interruptIfRunning);
            return "it was blocked at " + location;
        }

        private synchronized void interruptIfRunning() {
            if (runner != null) {
                runner.interrupt();
            }
        }
    }
}
