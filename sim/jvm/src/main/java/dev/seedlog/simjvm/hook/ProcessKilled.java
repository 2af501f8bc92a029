package dev.seedlog.simjvm.hook;

/**
 * Thrown to unwind a thread whose simulated process has terminated. Instrumented code skips both catch blocks and
 * finally blocks during the unwinding.
 */
public final class ProcessKilled extends Error {

    private static final long serialVersionUID = 1L;

    public ProcessKilled() {
        super("the simulated process has ended", null, false, false);
    }
}
