package dev.seedlog.testkit;

import java.util.function.Supplier;

/** Runs an action on the thread that is allowed to control the test cluster, and waits for the action to finish. */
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
