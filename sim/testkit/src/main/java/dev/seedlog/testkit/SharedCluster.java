package dev.seedlog.testkit;

import dev.seedlog.sim.driver.ClusterSpec;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** An embedded cluster shared by the tests in a class or Spring context. Injected faults are cleared between tests. */
final class SharedCluster {

    private final SeedlogCluster cluster;
    private final ClusterSpec spec;
    private final Set<String> topics = new ConcurrentSkipListSet<>();
    private int runningTests;
    private boolean needsRecovery;
    private boolean isClosed;

    SharedCluster(EmbeddedOptions options) {
        spec = options.spec();
        topics.addAll(spec.topics());
        cluster = SeedlogCluster.start(options);
    }

    SeedlogCluster get() {
        return cluster;
    }

    /** Returns the topics declared in the annotation, plus the topics created through {@link SpringBroker}. */
    Set<String> topics() {
        return topics;
    }

    ClusterSpec spec() {
        return spec;
    }

    /**
     * Retries the cluster recovery if it failed after the previous test, so that a broker crash fails only one test.
     */
    synchronized void beginTest() {
        if (needsRecovery) {
            recover();
        }
        runningTests++;
    }

    /** Ends all faults, unless a concurrent test may still depend on them. */
    synchronized void endTest() {
        if (--runningTests == 0 && !isClosed) {
            try {
                cluster.rules().verifyFired();
            } finally {
                recover();
            }
        }
    }

    private void recover() {
        needsRecovery = true;
        cluster.recover();
        needsRecovery = false;
    }

    /** Closes the cluster. Spring may close a dirty context before the test that dirtied it has ended. */
    synchronized void close() {
        isClosed = true;
        cluster.close();
    }
}
