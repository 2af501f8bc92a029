package dev.seedlog.env;

/**
 * A file descriptor that is held in reserve so that no other code can use it up. The descriptor is released on request
 * or when the node stops.
 */
public interface SpareDescriptor {
    /** Frees the descriptor immediately. */
    void release();
}
