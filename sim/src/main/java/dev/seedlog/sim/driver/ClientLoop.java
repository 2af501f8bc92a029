package dev.seedlog.sim.driver;

import dev.seedlog.env.ShardEnv;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The event loop that handles the connections of a test's {@link WireClient}s, for either a simulated or a real
 * cluster.
 */
interface ClientLoop {

    /** Runs a task in a later event loop iteration. Tasks run in submission order. */
    void execute(Consumer<ShardEnv> task);

    /** Lets the cluster run until a condition holds, and throws an {@link AssertionError} after a minute. */
    void awaitUntil(String what, BooleanSupplier condition);
}
