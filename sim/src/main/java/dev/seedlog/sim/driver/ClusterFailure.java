package dev.seedlog.sim.driver;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a cluster does not meet a test's expectation. The message contains the expected and actual state. For a
 * simulated cluster, it also contains the seed, the virtual time and the most recent events.
 */
public final class ClusterFailure extends AssertionError {

    private static final long serialVersionUID = 1L;

    ClusterFailure(String expected, String actual, String context, @Nullable Throwable cause) {
        super("expected: " + expected + "\n  actual: " + actual + "\n" + context, cause);
    }
}
