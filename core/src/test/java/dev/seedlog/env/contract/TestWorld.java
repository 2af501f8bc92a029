package dev.seedlog.env.contract;

import java.util.function.BooleanSupplier;

/** A world under test: its hosts and its time. The test runs outside of all shards. */
public interface TestWorld extends AutoCloseable {

    /** Creates a host with a disk of its own. Nothing runs on it yet. */
    ContractNode node();

    /**
     * Lets time pass until the condition holds.
     *
     * @param what the condition in words
     * @throws AssertionError if it does not hold within some seconds of this world's time
     */
    void runUntil(String what, BooleanSupplier condition);

    /** Lets time pass, to show that something does not happen. */
    void runFor(long nanos);

    /** Ends all processes and deletes their files. */
    @Override
    void close();
}
