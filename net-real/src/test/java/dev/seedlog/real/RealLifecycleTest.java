package dev.seedlog.real;

import dev.seedlog.env.contract.LifecycleContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealLifecycleTest extends LifecycleContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
