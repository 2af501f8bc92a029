package dev.seedlog.machine;

import org.jspecify.annotations.Nullable;

/** The client request on whose behalf a command runs, and which pays for the memory of the command's result. */
public interface Requester {

    /** The name under which a {@link CommitQueue} adds up the client's waiting responses. */
    String user();

    /** The most memory that the user's responses may take in one {@link CommitQueue}. */
    long maxWaitingBytes();

    /** Whether the request's earlier results already fill its response. */
    boolean holdsTooMuch();

    /** Charges a result to the request until the request ends, and returns the charged bytes. */
    long charge(@Nullable Object result);
}
