package dev.seedlog.sim.model;

import dev.seedlog.sim.model.TraceStep.Action;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The finished trace of one partition.
 *
 * @param name the run and the partition
 * @param settings the specification's settings, as a TLA+ record
 * @param initial the first partition state, as a TLA+ record
 * @param brokers every broker that has had a replica
 * @param steps the steps to validate
 * @param elrChanges how many of the steps change the eligible leader replicas
 * @param outsideModel what ended the trace early; empty if it covers the partition's entire life
 */
record RecordedTrace(String name, String settings, String initial, Set<Integer> brokers, List<TraceStep> steps,
        int elrChanges, String outsideModel) {

    private static final int FIRST_COMMITS = 3;
    private static final int COMMIT_INTERVAL = 25;
    private static final Set<Action> DATA_TRANSFER =
            EnumSet.of(Action.APPEND, Action.FETCH, Action.POLL, Action.COMMIT);

    /**
     * Shortens the stretches in which records merely flow. Of each stretch, the first commits, every 25th commit and
     * the last commit are kept, together with the log end offsets at those moments. All other kinds of step are kept.
     */
    static List<TraceStep> sample(List<TraceStep> all) {
        List<TraceStep> kept = new ArrayList<>();
        // A leader's append sorts before the fetches of its epoch.
        TreeSet<TraceStep> latest = new TreeSet<>(Comparator.comparing(TraceStep::epoch)
                .thenComparing(TraceStep::action).thenComparing(TraceStep::broker));
        int commits = 0;
        for (int i = 0; i < all.size(); i++) {
            TraceStep step = all.get(i);
            boolean isCommit = step.action() == Action.COMMIT;
            if (!isCommit && DATA_TRANSFER.contains(step.action())) {
                latest.remove(step);
                latest.add(step);
                continue;
            }
            commits = isCommit ? commits + 1 : 0;
            if (commits <= FIRST_COMMITS || commits % COMMIT_INTERVAL == 0 || isLastCommit(all, i)) {
                kept.addAll(latest);
                latest.clear();
                kept.add(step);
            }
        }
        kept.addAll(latest);
        return kept;
    }

    private static boolean isLastCommit(List<TraceStep> all, int index) {
        return all.subList(index + 1, all.size()).stream().map(TraceStep::action).takeWhile(DATA_TRANSFER::contains)
                .noneMatch(Action.COMMIT::equals);
    }

    /** The trace as a TLA+ record. Offsets are replaced with their ranks, which keeps their order and shortens logs. */
    String toTla() {
        long[] offsets =
                LongStream.concat(LongStream.of(0), steps.stream().mapToLong(TraceStep::offset)).distinct().sorted()
                        .toArray();
        return steps.stream().map(step -> step.withOffset(Arrays.binarySearch(offsets, step.offset())).toTla())
                .collect(Collectors.joining(",\n",
                        "[settings |-> " + settings + ", initial |-> " + initial + ", steps |-> <<\n", ">>]"));
    }
}
