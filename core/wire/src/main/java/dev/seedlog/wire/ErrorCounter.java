package dev.seedlog.wire;

/** Receives the error codes of a response. */
@FunctionalInterface
public interface ErrorCounter {

    /** A code of the response, also 0 for success. */
    void count(short errorCode);
}
