package dev.seedlog.testkit;

import java.util.function.Supplier;

/** Runs actions on the thread that may use a cluster's driver, and waits for them. */
interface DriverAccess {

    /** For a real cluster, which the test's own thread drives. */
    DriverAccess DIRECT = Supplier::get;

    <T> T call(Supplier<T> action);

    default void run(Runnable action) {
        call(() -> {
            action.run();
            return action;
        });
    }
}
