package dev.seedlog.specs.broker.badinput;

import dev.seedlog.testkit.SeedlogCluster;
import org.junit.jupiter.api.Tag;

/** On real sockets and files. */
@Tag("slow")
class RealBadInputTest extends BadInputTest {

    @Override
    SeedlogCluster startCluster() {
        return SeedlogCluster.simulated(99).start();
    }
}
