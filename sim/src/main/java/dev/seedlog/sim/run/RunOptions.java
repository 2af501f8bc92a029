package dev.seedlog.sim.run;

import dev.seedlog.histories.Op;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.workload.Substitutes;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options for a simulation run.
 *
 * @param without disabled kinds of faults
 * @param trace receives each line of the trace
 * @param history receives the history at the end
 * @param observer observes the nodes, the network and the disks
 * @param substitutes replaces the programs of some clients
 */
public record RunOptions(Set<FaultKind> without, @Nullable Consumer<String> trace,
        @Nullable Consumer<List<Op>> history, RunObserver observer, Substitutes substitutes) {

    /** The defaults. */
    public static final RunOptions USUAL = new RunOptions(Set.of(), null);

    /** Options without a receiver of the history. */
    public RunOptions(Set<FaultKind> without, @Nullable Consumer<String> trace) {
        this(without, trace, ops -> {}, RunObserver.NONE, Substitutes.NONE);
    }

    /** These options with a receiver of the trace. */
    public RunOptions tracedBy(Consumer<String> lines) {
        return new RunOptions(without, lines, history, observer, substitutes);
    }

    /** These options with a receiver of the history. */
    public RunOptions recordedBy(Consumer<List<Op>> ops) {
        return new RunOptions(without, trace, ops, observer, substitutes);
    }

    /** These options with an observer. */
    public RunOptions observedBy(RunObserver other) {
        return new RunOptions(without, trace, history, other, substitutes);
    }

    /** These options with other programs for some clients. */
    public RunOptions withSubstitutes(Substitutes others) {
        return new RunOptions(without, trace, history, observer, others);
    }
}
