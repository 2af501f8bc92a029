package dev.seedlog.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ProducerProfile;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Values;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The names of clients get from the recorder into reports. */
class HistoryNamesTest {

    private final Recorder recorder = new Recorder(() -> 0, Extras.NONE).withClientNames(() -> Optional.of("writer"));

    @Test
    void aValueNamesItsWriter() {
        HistoryNames names = new HistoryNames();
        recorder.observeEntries(names);
        recorder.history().nemesis(F.PRODUCER_PROFILE, new ProducerProfile(1, 1, true, true));

        assertEquals("1:5 (by writer) and 2:5", names.withWriters(Values.of(1, 5) + " and " + Values.of(2, 5)));
    }

    @Test
    void aCompletionHasTheClientOfItsInvocation() {
        Invocation write = recorder.admins().invoke(F.WRITE, OpValue.num(1), Extras.NONE);
        recorder.withClientNames(Optional::empty);
        write.ok(OpValue.num(1));
        recorder.admins().invoke(F.WRITE, OpValue.num(2), Extras.NONE);

        assertEquals(List.of("writer", "writer", "process 0"),
                recorder.ops().stream().skip(1).map(HistoryNames::clientOf).toList());
    }
}
