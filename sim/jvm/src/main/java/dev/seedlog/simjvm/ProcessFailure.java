package dev.seedlog.simjvm;

/** A process has left the simulation, is stuck, or has exceeded a limit. The first line of the message says which. */
public final class ProcessFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ProcessFailure(String message) {
        super(message);
    }
}
