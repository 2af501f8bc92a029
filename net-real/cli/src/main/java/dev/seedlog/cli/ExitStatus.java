package dev.seedlog.cli;

/** The exit codes shared by all commands. */
public final class ExitStatus {

    /** Success. */
    public static final int OK = 0;
    /** A check found a violation. */
    public static final int VIOLATION = 1;
    /** The command line or the configuration is invalid. */
    public static final int USAGE = 2;
    /** The cluster did not recover, or did not respond. */
    public static final int NO_PROGRESS = 3;
    /** Two runs of the same seed differed. */
    public static final int NONDETERMINISM = 4;
    /** The command or the node failed. */
    public static final int FAILURE = 5;
    /** A signal ended the command. Shells have this status for SIGINT. */
    public static final int INTERRUPTED = 130;
    /** The reader of standard output has closed the pipe. Shells have this status for SIGPIPE. */
    public static final int PIPE_CLOSED = 141;

    private ExitStatus() {
    }
}
