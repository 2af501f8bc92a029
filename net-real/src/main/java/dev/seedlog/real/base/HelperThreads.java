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
        return fixed(threadName, 1);
    }

    /** Threads that share a queue. They start with the tasks, and run until the executor is shut down. */
    public static ThreadPoolExecutor fixed(String threadName, int threads) {
        return new ThreadPoolExecutor(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                daemons(threadName));
    }

    /** Threads that share a queue. They start with the tasks, and end after a minute without one. */
    public static ThreadPoolExecutor pool(String threadName, int maxThreads) {
        ThreadPoolExecutor pool = fixed(threadName, maxThreads);
        pool.setKeepAliveTime(1, TimeUnit.MINUTES);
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
