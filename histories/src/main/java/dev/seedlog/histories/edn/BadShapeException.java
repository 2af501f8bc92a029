package dev.seedlog.histories.edn;

/** Thrown when a value is valid EDN but has the wrong structure for an operation. The reader adds the line number. */
final class BadShapeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    BadShapeException(String what) {
        super(what, null, false, false);
    }
}
