package dev.seedlog.server.pipeline;

/** Thrown for an invalid request to which no response can be sent. The connection is closed instead. */
final class InvalidRequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InvalidRequestException(String message) {
        super(message);
    }
}
