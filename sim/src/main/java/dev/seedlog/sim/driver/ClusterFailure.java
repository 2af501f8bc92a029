package dev.seedlog.sim.driver;

import org.jspecify.annotations.Nullable;

/**
 * A cluster has not done what a test expected. The message has the expected and the actual state. That of a simulated
 * cluster also has the seed, the virtual time and the latest events.
 */
public final class ClusterFailure extends AssertionError {

    private static final long serialVersionUID = 1L;

    ClusterFailure(String expected, String actual, String context, @Nullable Throwable cause) {
        super("expected: " + expected + "\n  actual: " + actual + "\n" + context, cause);
    }
}
