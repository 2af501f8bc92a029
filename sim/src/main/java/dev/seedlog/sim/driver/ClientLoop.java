package dev.seedlog.sim.driver;

import dev.seedlog.env.ShardEnv;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The event loop that owns the connections of a test's {@link WireClient}s, in a simulated or real world. */
interface ClientLoop {

    /** Runs a task in a later turn of the loop. Tasks run in the order of these calls. */
    void execute(Consumer<ShardEnv> task);

    /** Lets the cluster run until a condition holds, and throws an {@link AssertionError} after a minute. */
    void awaitUntil(String what, BooleanSupplier condition);
}
