package dev.seedlog.real.tls;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.NetworkException;
import dev.seedlog.metric.MetricReport;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's TLS contexts by listener name, and the helper threads for slow handshake steps. No threads are started
 * unless TLS is used.
 */
public final class TlsContexts {

    private static final long CHECK_SECONDS = 5;
    private static final int MAX_THREADS = 4;

    private final String nodeName;
    private final Map<String, TlsContext> byName = new ConcurrentHashMap<>();
    private @Nullable ScheduledThreadPoolExecutor threads;

    public TlsContexts(String nodeName) {
        this.nodeName = nodeName;
    }

    /**
     * Loads keys and certificates for new connections.
     *
     * @throws NetworkException if that fails; then nothing has changed
     */
    public synchronized void use(String name, TlsConfig config) {
        try {
            TlsContext existing = byName.get(name);
            if (existing != null) {
                existing.replace(config);
            } else {
                byName.put(name, new TlsContext(name, config));
                startThreads();
            }
        } catch (GeneralSecurityException | IOException e) {
            throw failure(name, e);
        }
    }

    /**
     * Checks that a configuration may replace that of a name in use.
     *
     * @throws NetworkException if not
     */
    public void check(String name, TlsConfig config) {
        try {
            get(name).load(config);
        } catch (GeneralSecurityException | IOException e) {
            throw failure(name, e);
        }
    }

    private static NetworkException failure(String name, Exception why) {
        return new NetworkException("cannot use the TLS configuration of listener " + name + ": " + why.getMessage(),
                why);
    }

    private void startThreads() {
        if (threads == null) {
            int count = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
            threads = new ScheduledThreadPoolExecutor(count, work -> {
                Thread thread = new Thread(work, nodeName + "-tls");
                thread.setDaemon(true);
                return thread;
            });
            // A file is compared by its content, because a link to it may change instead of the file.
            threads.scheduleWithFixedDelay(this::reloadChanged, CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Loads changed files again, and warns of certificates that have not been renewed in time. */
    void reloadChanged() {
        byName.values().forEach(TlsContext::reloadIfChanged);
        byName.values().forEach(context -> context.warnOfExpiry(Instant.now()));
    }

    /** Reports when each listener's certificates expire. Any thread may call this method. */
    public void report(MetricReport report) {
        byName.values().forEach(context -> context.report(report, Instant.now()));
    }

    /** The sorted names of the contexts with an expired certificate. Any thread may call this method. */
    public List<String> expired(Instant now) {
        return byName.keySet().stream().filter(name -> get(name).hasExpired(now)).sorted().toList();
    }

    /** The context of a name that is in use. */
    public TlsContext get(String name) {
        TlsContext context = byName.get(name);
        if (context == null) {
            throw new IllegalStateException("there is no TLS configuration for listener " + name);
        }
        return context;
    }

    /** Runs a step of a handshake on another thread. */
    public void execute(Runnable step) {
        requireNonNull(threads).execute(step);
    }

    /** Ends the threads. */
    public synchronized void stop() {
        if (threads != null) {
            threads.shutdownNow();
        }
    }
}
