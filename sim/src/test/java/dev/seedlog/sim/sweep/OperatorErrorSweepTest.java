package dev.seedlog.sim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A fixed sample of the operator error sweep. Each of these errors once lost or hid records. A clone's manifest lets
 * partitions wait unless their leader epoch is above the clone's, so the sample has both cases.
 */
@Tag("slow")
class OperatorErrorSweepTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            store, earlier copy, second node, after delete records | alerts
            metadata, lost, all nodes, after tiering off and on    | alerts
            manifest, cloned, all nodes, after tiering on          | continues
            manifest, cloned, all nodes, after writes              | partitions wait
            metadata, earlier copy, all nodes, after reassignment  | partitions wait, reuses offsets, `mv`
            """)
    void anOperatorErrorCostsNoRecord(String name, String outcome) {
        OperatorErrorCase tried =
                OperatorErrorCase.all().stream().filter(each -> each.toString().equals(name)).findFirst().orElseThrow();
        assertEquals(outcome, OperatorErrorRun.outcomeOf(tried));
    }
}
