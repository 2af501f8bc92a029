package dev.seedlog.sim.replay;

/** A text is no plan that this build can run. The message says where and why. */
public final class BadPlanException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    BadPlanException(String message) {
        super(message);
    }
}
