package dev.seedlog.real;

import dev.seedlog.env.contract.SharedListenersContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealSharedListenersTest extends SharedListenersContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
