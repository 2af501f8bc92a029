package dev.seedlog.sim.cli;

import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.SeedResult;
import java.io.PrintWriter;

/** Prints a table with a header and one row per run. */
final class RunTable {

    private final PrintWriter out;
    private final String format;
    private boolean hasHeader;

    RunTable(PrintWriter out, String longestName) {
        this.out = out;
        this.format = "%-" + longestName.length() + "s  %-8s  %12s  %8s  %s%n";
    }

    void print(String name, SeedResult result) {
        if (!hasHeader) {
            hasHeader = true;
            out.printf(format, "run", "verdict", "virtual time", "events", "hash of the events");
        }
        out.printf(format, name, result.verdict().word(), Report.seconds(result.virtualNanos()), result.events(),
                result.trace().hex());
        out.flush();
    }

    /** Names the faults of a run that were skipped or hit nothing, if it has any. */
    void printMissedFaults(Run run) {
        if (!run.result().missedFaults().isEmpty()) {
            out.println(countMissedFaults(run) + ":");
            run.result().missedFaults().forEach(missed -> out.println("  " + missed));
            out.flush();
        }
    }

    static String countMissedFaults(Run run) {
        int faults = run.plan().faults().size();
        return run.result().missedFaults().size() + " of " + faults + (faults == 1 ? " fault" : " faults") + " missed";
    }
}
