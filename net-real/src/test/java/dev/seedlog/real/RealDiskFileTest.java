package dev.seedlog.real;

import dev.seedlog.env.contract.DiskFileContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealDiskFileTest extends DiskFileContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
