package dev.seedlog.simworld;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.simworld.engine.HostEvent;
import dev.seedlog.simworld.engine.SimOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks how a simulation delivers events to its observers. */
class WorldObserverTest {

    /** Seed 507492127076: a second observer replaced the oracle, which then missed a disk loss. */
    @Test
    void notifiesEveryObserverInRegistrationOrder() {
        SimWorld world = new SimWorld(1, SimOptions.calm());
        List<String> notified = new ArrayList<>();
        world.observe((node, event) -> notified.add("oracle"));
        world.observe((node, event) -> notified.add("operator"));

        world.report("node-1", new HostEvent.FileChanged("/data", "is lost"));

        assertEquals(List.of("oracle", "operator"), notified);
    }
}
