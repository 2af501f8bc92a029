package dev.seedlog.sim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.report.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveRunTest {

    /** Clients stop a moment after the end of the work, and may send requests until then. */
    @Test
    void requestsAfterTheEndOfTheWorkAreInTheHistory() {
        SimulatedLiveRun live = new SimulatedLiveRun(1);
        int entries = live.run().history().size();
        live.stop();
        assertTrue(live.run().history().size() > entries + 1, "there was no request");
        assertEquals(List.of(), Violation.findIn(live.run().history()));
    }
}
