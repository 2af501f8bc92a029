package dev.seedlog.sim.scenario;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.driver.SimulatedNode;
import dev.seedlog.sim.workload.Clients;
import dev.seedlog.sim.workload.partition.AuditorProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks a scenario's producers, so that the final check can wait until all of their sends have completed. */
final class ScenarioClients implements Clients {

    private final ScenarioContext context;
    private final List<ScenarioProducer> producers = new ArrayList<>();

    ScenarioClients(ScenarioContext context) {
        this.context = context;
    }

    /** Creates a producer. It only connects to {@code pinnedTo}, unless that is null. */
    ScenarioProducer producer(@Nullable SimulatedNode pinnedTo) {
        ScenarioProducer producer = new ScenarioProducer(context, pinnedTo);
        producers.add(producer);
        return producer;
    }

    /** Stops all producers from sending. */
    void rest() {
        producers.forEach(ScenarioProducer::rest);
    }

    @Override
    public @Nullable String unfinished() {
        for (ScenarioProducer producer : producers) {
            if (producer.pending() > 0) {
                return producer + " waits for the results of " + producer.pending() + " records";
            }
        }
        return null;
    }

    @Override
    public AuditorProgram auditor(boolean last) {
        return new AuditorProgram(context.workload(), ScenarioContext.calm(), last);
    }

    @Override
    public List<String> missing(Map<TopicPartition, Long> ends) {
        return List.of();
    }
}
