package dev.seedlog.testkit;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** The cluster that the tests of a class or of a Spring context share. Its faults end with each test. */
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

    /** The topics of the annotation, to which {@link SpringBroker} adds those that it creates. */
    Set<String> topics() {
        return topics;
    }

    ClusterSpec spec() {
        return spec;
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
        if (--runningTests == 0 && !isClosed) {
            recover();
        }
    }

    private void recover() {
        needsRecovery = true;
        cluster.recover();
        needsRecovery = false;
    }

    /** A context may end before the test that has made it dirty. */
    synchronized void close() {
        isClosed = true;
        cluster.close();
    }
}
