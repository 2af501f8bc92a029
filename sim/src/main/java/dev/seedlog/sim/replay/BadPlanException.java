package dev.seedlog.sim.replay;

/** Thrown when a plan file is invalid or cannot be run by this build. The message gives the location and the reason. */
public final class BadPlanException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    BadPlanException(String message) {
        super(message);
    }
}
