package dev.seedlog.specs.broker.badinput;

import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.specs.broker.real.RealNodeWorld;

/** On real sockets and files. */
class RealBadInputTest extends BadInputTest {

    @Override
    protected TestWorld newWorld() {
        return new RealNodeWorld();
    }
}
