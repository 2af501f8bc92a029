package dev.seedlog.testkit;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The cluster of one run of a class with {@link EmbeddedSeedlog}. It starts when JUnit or Spring first needs it. */
final class ClassCluster {

    private final EmbeddedSeedlog options;
    private final Deque<Runnable> beforeClose = new ArrayDeque<>();
    private @Nullable SeedlogCluster cluster;
    private int runningTests;
    private boolean needsRecovery;

    ClassCluster(EmbeddedSeedlog options) {
        this.options = options;
    }

    synchronized SeedlogCluster get() {
        if (cluster == null) {
            cluster = SeedlogCluster.start(
                    ClusterSpec.of(options.brokers(), options.topics(), options.partitions(), options.config()),
                    options.security());
        }
        return cluster;
    }

    /** Completes a recovery that has failed, so that a broker's crash fails only one test. */
    synchronized void beginTest() {
        if (needsRecovery) {
            recover();
        }
        runningTests++;
    }

    /** Ends all faults, unless a concurrent test may still depend on them. */
    synchronized void endTest() {
        if (--runningTests == 0) {
            recover();
        }
    }

    private void recover() {
        needsRecovery = true;
        get().recover();
        needsRecovery = false;
    }

    /** Adds an action that closes clients. Without their brokers, they would wait for timeouts. */
    synchronized void beforeClose(Runnable action) {
        beforeClose.push(action);
    }

    synchronized void close() {
        try (SeedlogCluster started = cluster) {
            beforeClose.forEach(Runnable::run);
        } finally {
            // Spring's context cache keeps this object as a key.
            beforeClose.clear();
            cluster = null;
        }
    }
}
