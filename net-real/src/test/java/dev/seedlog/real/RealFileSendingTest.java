package dev.seedlog.real;

import dev.seedlog.env.contract.FileSendingContract;
import dev.seedlog.env.contract.TestWorld;

/** Runs the contract tests against the real operating system. */
class RealFileSendingTest extends FileSendingContract {

    @Override
    protected TestWorld newWorld() {
        return new RealTestWorld();
    }
}
