package dev.seedlog.base;

/** Thrown when an internal invariant is violated. This exception stops the node. */
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String id;

    /** A violation of the invariant {@code id}; see {@link Invariant}. */
    public InvariantViolation(String id, String what) {
        super("invariant " + id + " is broken: " + what);
        this.id = id;
    }

    /**
     * The violation to throw if an exception has interrupted a change of durable or replicated state. Otherwise the
     * exception would only fail the request that caused the change, and the node would go on with half of it.
     *
     * @param change what was changed, such as {@code an append to orders-3}
     */
    public static InvariantViolation interrupted(String change, Throwable cause) {
        if (cause instanceof InvariantViolation violation) {
            return violation;
        }
        InvariantViolation violation = new InvariantViolation("change-complete",
                change + " was interrupted by " + cause);
        violation.initCause(cause);
        return violation;
    }

    /** The invariant's id, such as {@code raft-commit}. */
    public String id() {
        return id;
    }
}
