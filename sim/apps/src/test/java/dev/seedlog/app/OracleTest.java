package dev.seedlog.app;

import static dev.seedlog.app.FailingRuns.SMALL;
import static dev.seedlog.app.FailingRuns.assertFails;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.testkit.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Seedlog's oracle checks the cluster of each run. */
class OracleTest {

    private static void plantViolation(Simulation sim) throws Exception {
        var driver = Simulation.class.getSuperclass().getDeclaredField("driver");
        var cluster = (SimulatedCluster) ReflectionSupport.tryToReadFieldValue(driver, sim).get();
        cluster.oracle().recorder().broken("replica-gap", Scope.CLUSTER, "a planted gap");
    }

    @Test
    void aViolationFailsATestThatWouldPass() {
        assertFails(SMALL, OracleTest::plantViolation, "This is a bug in Seedlog", "a planted gap");
    }

    @Test
    void aViolationDoesNotHideTheFailureOfTheTest() {
        assertFails(SMALL, sim -> {
            plantViolation(sim);
            throw new AssertionError("an order is lost");
        }, "This is a bug in Seedlog", "The test failed, too: an order is lost");
    }
}
