package dev.seedlog.node.reclaim;

/** Indicates that a quarantined log must be kept for now. The message gives the reason to the operator. */
final class UnverifiedLogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnverifiedLogException(String reason) {
        super(reason, null, false, false);
    }
}
