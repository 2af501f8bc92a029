package dev.seedlog.real.network;

/** Handles the readiness events for an NIO selection key. */
interface Selectable {

    /** These operations are possible. An error shows when they are tried. */
    void onReady(int readyOps);

    /** Closes the channel at the end of the shard. */
    void abandon();
}
