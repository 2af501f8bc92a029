package dev.seedlog.specs.broker.badinput;

import dev.seedlog.sim.driver.ClusterDriver;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** In a simulated world. */
@ParameterizedClass(name = "{0} shards")
@ValueSource(ints = {1, 3})
class SimBadInputTest extends BadInputTest {

    @Parameter
    private int shards;

    @Override
    ClusterDriver startCluster() {
        return ClusterDriver.simulated(1).shards(shards).start();
    }
}
