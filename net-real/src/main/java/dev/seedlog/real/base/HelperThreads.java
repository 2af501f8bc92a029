package dev.seedlog.real.base;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Daemon threads for blocking tasks. */
public final class HelperThreads {

    private HelperThreads() {
    }

    /** A thread that starts with its first task. */
    public static ThreadPoolExecutor single(String threadName) {
        return new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons(threadName));
    }

    /** Threads that share a queue. They start with the tasks, and end after a minute without one. */
    public static ThreadPoolExecutor pool(String threadName, int maxThreads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(maxThreads, maxThreads, 1, TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(), daemons(threadName));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory daemons(String threadName) {
        return work -> {
            Thread thread = new Thread(work, threadName);
            thread.setDaemon(true);
            return thread;
        };
    }
}
