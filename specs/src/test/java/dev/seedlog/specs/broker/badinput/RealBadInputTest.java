package dev.seedlog.specs.broker.badinput;

import dev.seedlog.env.contract.TestWorld;
import dev.seedlog.specs.broker.real.RealNodeWorld;
import org.junit.jupiter.api.Tag;

/** On real sockets and files. */
@Tag("slow")
class RealBadInputTest extends BadInputTest {

    @Override
    protected TestWorld newWorld() {
        return new RealNodeWorld();
    }
}
