package dev.seedlog.sim.sweep;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program behind {@code ci/sweep.sh --operator-errors}. */
public final class OperatorErrorSweep {
    private static final String HEAD =
            """
                    # The sweep of slips

                    `ci/sweep.sh --operator-errors` has written this page from %d runs, one for each row and past.
                    [FAULTS.md](FAULTS.md#an-operators-slip) says what a run does and checks.

                    An outcome begins with the reaction to the slip. The remedies that the nodes asked for follow.
                    A number is that of the runs with this outcome.
                    Lost metadata is always recovered, and its store adopted.

                    | holder of state | slip | for | outcomes |
                    |---|---|---|---|
                    """;

    private OperatorErrorSweep() {
    }

    /** Runs all cases, or those that match a pattern, and prints their table. */
    public static void main(String[] arguments) {
        Pattern pattern = Pattern.compile(arguments.length == 0 ? "" : arguments[0]);
        List<OperatorErrorCase> cases =
                OperatorErrorCase.all().stream().filter(each -> pattern.matcher(each.toString()).find()).toList();
        System.out.print(String.format(Locale.ROOT, HEAD, cases.size())
                + SweepTable.rows(Sweep.runOrExit(cases, OperatorErrorRun::outcomeOf), each -> Stream
                        .of(each.holder(), each.mistake(), each.reach()).map(OperatorErrorCase::words)
                        .collect(Collectors.joining(" | "))));
    }
}
