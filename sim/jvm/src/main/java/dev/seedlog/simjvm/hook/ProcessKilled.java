package dev.seedlog.simjvm.hook;

/** Unwinds a thread whose process has ended. Rewritten code runs neither its catch blocks nor its finally blocks. */
public final class ProcessKilled extends Error {

    private static final long serialVersionUID = 1L;

    public ProcessKilled() {
        super("the simulated process has ended", null, false, false);
    }
}
