package dev.seedlog.real;

import dev.seedlog.env.contract.DiskContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealDiskTest extends DiskContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
