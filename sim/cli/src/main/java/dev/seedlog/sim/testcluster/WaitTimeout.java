package dev.seedlog.sim.testcluster;

/** An awaited condition did not become true in time. Unlike after other failed checks, waiting again may succeed. */
final class WaitTimeout extends AssertionError {

    private static final long serialVersionUID = 1L;

    WaitTimeout(String message) {
        super(message);
    }
}
