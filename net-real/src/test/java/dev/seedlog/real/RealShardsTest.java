package dev.seedlog.real;

import dev.seedlog.env.contract.ShardsContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealShardsTest extends ShardsContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
