package dev.seedlog.specs.broker.badinput;

import dev.seedlog.sim.driver.ClusterDriver;
import org.junit.jupiter.api.Tag;

/** On real sockets and files. */
@Tag("slow")
class RealBadInputTest extends BadInputTest {

    @Override
    ClusterDriver startCluster() {
        return ClusterDriver.simulated(99).start();
    }
}
