package dev.seedlog.simjvm;

/**
 * Thrown when a simulated process attempts an operation that is not simulated, gets stuck, or exceeds a limit. The
 * first line of the message gives the cause.
 */
public final class ProcessFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ProcessFailure(String message) {
        super(message);
    }
}
