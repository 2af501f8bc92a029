package dev.seedlog.real;

import dev.seedlog.env.contract.NetworkContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealNetworkTest extends NetworkContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
