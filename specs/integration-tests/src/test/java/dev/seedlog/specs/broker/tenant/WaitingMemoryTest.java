package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.specs.broker.tenant.WaitingTrial.Wait;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The memory of waiting requests is charged, for every API and everything that a request can wait for. */
@Tag("slow")
class WaitingMemoryTest {

    @ParameterizedTest
    @EnumSource
    void waitingRequestsKeepLittleMoreThanTheyAreCharged(Wait wait) {
        WaitingTrial trial = new WaitingTrial(wait);

        List<String> excesses = trial.apis().stream().map(trial::run).filter(Objects::nonNull).toList();

        assertEquals("", String.join("\n", excesses));
        assertTrue(trial.waitedApis().containsAll(wait.expectedApis), "only these waited: " + trial.waitedApis());
    }
}
