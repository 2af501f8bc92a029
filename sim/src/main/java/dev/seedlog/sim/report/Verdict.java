package dev.seedlog.sim.report;

/** The outcome of a simulation run, and the corresponding process exit status. */
public enum Verdict {
    /** No violation. */
    OK("ok", 0),
    /** The run's only failure is a known failure that has not been fixed yet. */
    SKIPPED("skipped", 0),
    /** A violation was found. */
    VIOLATED("violated", 1),
    /** The cluster did not recover after the end of all faults. */
    STUCK("stuck", 3),
    /** A second run of the seed had another hash. */
    NONDETERMINISTIC("nondeterministic", 4),
    /** The simulator itself failed. */
    BROKEN("harness-failed", 5);

    private final String word;
    private final int exitStatus;

    Verdict(String word, int exitStatus) {
        this.word = word;
        this.exitStatus = exitStatus;
    }

    /** The printed name. */
    public String word() {
        return word;
    }

    /** Whether the run fails its command. */
    public boolean isFailure() {
        return exitStatus != 0;
    }

    public int exitStatus() {
        return exitStatus;
    }
}
