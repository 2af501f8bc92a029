package dev.seedlog.sim.sweep;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The program behind {@code ci/sim/sweep.sh --operator-errors}. */
public final class OperatorErrorSweep {
    private static final String HEAD =
            """
                    # Operator error sweep

                    `ci/sim/sweep.sh --operator-errors` generated this page from %d simulated runs. Each row runs once
                    for each topic history. specs/reference/fault-model.md
                    describes what a run does and checks.

                    Each outcome gives the cluster's reaction to the error, followed by the recovery steps that the
                    nodes requested. A number counts the runs with that outcome. After a loss of the metadata, the
                    operator always runs `seedlog recover` and adopts the object store.

                    | component | operator error | affected nodes | outcomes |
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
