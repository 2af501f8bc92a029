package dev.seedlog.sim.mutant;

import dev.seedlog.sim.live.SimulatedLiveRun;
import dev.seedlog.sim.report.Violation;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Runs the clients of real clusters with the classes of its own class loader. Returns the kinds of violations. */
public final class VerdictOfLiveRun implements BiFunction<String, Long, String> {

    @Override
    public String apply(String unused, Long seed) {
        SimulatedLiveRun live = new SimulatedLiveRun(seed);
        live.stop();
        return Violation.findIn(live.run().history()).stream().map(Violation::kind).distinct().sorted()
                .collect(Collectors.joining(", "));
    }
}
