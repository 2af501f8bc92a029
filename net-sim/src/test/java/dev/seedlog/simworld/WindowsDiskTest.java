package dev.seedlog.simworld;

import dev.seedlog.env.contract.DiskContract;
import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.simworld.engine.SimOptions;

/** The disk contract also holds under Windows' restrictions on open files. */
class WindowsDiskTest extends DiskContract {

    @Override
    protected TestWorld newWorld() {
        return new ContractWorld(new SimWorld(1, SimOptions.calm().withWindowsDisks()));
    }
}
