package dev.seedlog.real;

import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.env.contract.TimersContract;

/** Runs the contract tests against the real operating system. */
class RealTimersTest extends TimersContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
