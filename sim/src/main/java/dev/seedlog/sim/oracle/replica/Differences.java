package dev.seedlog.sim.oracle.replica;

/** Receives the differences between a replica's actual and expected contents. */
@FunctionalInterface
interface Differences {

    /** {@code what} continues a sentence that begins with the replica, such as {@code lacks offset 7}. */
    void add(long offset, String what);
}
