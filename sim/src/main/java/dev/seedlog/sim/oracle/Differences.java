package dev.seedlog.sim.oracle;

/** Receives the differences between a replica and what it should have. */
@FunctionalInterface
interface Differences {

    /** {@code what} continues a sentence that begins with the replica, such as {@code lacks offset 7}. */
    void add(long offset, String what);
}
