package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.report.MissedFault;
import dev.seedlog.sim.report.Report;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a short summary of a small run: the cluster, the clients, the faults, and then the report. */
public final class RunSummary {

    private RunSummary() {
    }

    /** Prints a run, indented by two spaces. */
    public static void print(PrintWriter to, Run run) {
        Plan plan = run.plan();
        to.println("  cluster: " + plan.describeCluster());
        to.println("  durability: " + plan.describeDurability());
        to.println("  topics: " + list(plan.workload().topics().stream().map(topic -> topic.name() + " with "
                + topic.partitions() + (topic.partitions() == 1 ? " partition" : " partitions"))));
        to.println("  clients: " + list(plan.clientIds().stream()));
        to.println(plan.faults().isEmpty() ? "  no faults; the clients stop at " + end(plan)
                : "  faults, which end at " + end(plan) + ":");
        plan.faults().stream().sorted(Comparator.comparingInt(RunSummary::beginMs))
                .forEach(fault -> to.println("    " + run.result().missedFaults().stream()
                        .filter(missed -> missed.fault() == fault).map(MissedFault::toString).findFirst()
                        .orElse(fault.toString())));
        Report.print(to, run.result().violations(), run.result().timelines());
    }

    private static String end(Plan plan) {
        return Durations.text(plan.settings().durationNanos());
    }

    private static int beginMs(Fault fault) {
        return fault instanceof Fault.Scheduled scheduled ? scheduled.atMs() : -1;
    }

    private static String list(Stream<String> items) {
        String text = items.collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }
}
