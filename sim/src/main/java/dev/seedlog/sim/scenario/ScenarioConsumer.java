package dev.seedlog.sim.scenario;

import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.partition.AuditorProgram;
import dev.seedlog.simworld.SimNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A test scenario's consumer, which reads all topics from start to end. */
public final class ScenarioConsumer {

    private final ScenarioContext context;
    private final @Nullable SimulatedNode pinnedTo;

    ScenarioConsumer(ScenarioContext context, @Nullable SimulatedNode pinnedTo) {
        this.context = context;
        this.pinnedTo = pinnedTo;
    }

    /**
     * Expects exactly this many records in all partitions. Their content and order is checked at the end of the
     * scenario.
     */
    public ScenarioConsumer expectReadsExactly(int records) {
        AuditorProgram reader = reader();
        String name = begin(reader);
        context.cluster().awaitUntil(name + " reads everything to its end", reader::done,
                () -> "it has read " + reader.records() + " records, and not all of " + reader.missing());
        if (reader.records() != records) {
            throw context.cluster().failure(name + " reads exactly " + records + " records",
                    "it has read " + reader.records());
        }
        return this;
    }

    private AuditorProgram reader() {
        return new AuditorProgram(pinnedTo == null ? context.workload()
                : context.workload(List.of(pinnedTo.address()), context.topics()), ScenarioContext.calm(), false);
    }

    private String begin(AuditorProgram reader) {
        SimNode machine = context.client("consumer", reader);
        if (pinnedTo != null) {
            context.pin(machine, pinnedTo);
        }
        return machine.name();
    }
}
