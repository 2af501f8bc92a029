package dev.seedlog.request.memory;

/**
 * Reference-counted request memory that can outlive its connection. The memory stays charged to the client until the
 * last holder has released it. Only the event loop that created the object may call these methods, so another event
 * loop sends the object back in order to release it.
 */
public interface Retainable {
    /** Adds a holder. A holder must finish without the client's help, because eviction cannot free its memory. */
    void retain();

    /** Removes a holder. */
    void release();

    /**
     * Notes that a holder now waits for another node. While all holders wait, the memory stays charged but is not
     * draining, so the user's later requests do not wait for it.
     */
    void park();

    /** Ends a holder's wait. A holder that has called {@link #park} must call this before {@link #release}. */
    void unpark();
}
