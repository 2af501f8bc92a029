package dev.seedlog.wire.frame;

/** Thrown when a frame has an invalid size. The connection must be closed. */
public final class FrameSizeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    FrameSizeException(String message) {
        super(message);
    }
}
