package dev.seedlog.specs.broker.tenant;

import dev.seedlog.specs.broker.tenant.OverloadTrial.Measure;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** The program behind {@code ci/sim/sweep.sh --overload}. Prints progress to stderr and the results page to stdout. */
public final class OverloadSweep {
    private static final int CASES_PER_MEASURE = 3;
    private static final String HEAD =
            """
                    # Overload sweep

                    `ci/sim/sweep.sh --overload` generated this page from %d simulated floods.
                    specs/testing/README.md#overload-sweep
                    describes what a run does and checks. The table shows
                    the worst cases for each measure.

                    | Measure | Limit | Peak | Request, user and conditions |
                    |---|--:|--:|---|
                    """;

    private OverloadSweep() {
    }

    /** Runs all cases, or the cases whose name matches a pattern. Exits with status 1 if a trial fails. */
    public static void main(String[] arguments) {
        Pattern pattern = Pattern.compile(arguments.length == 0 ? "" : arguments[0]);
        List<Overload> cases = Overload.all(new TenantCluster().abuser).stream()
                .filter(each -> pattern.matcher(each.toString()).find()).toList();
        System.err.println(cases.size() + " cases");
        Map<Overload, Map<Measure, Long>> passed = new ConcurrentHashMap<>();
        AtomicInteger next = new AtomicInteger();
        cases.parallelStream().map(any -> cases.get(next.getAndIncrement())).forEach(overload -> {
            try {
                passed.put(overload, OverloadTrial.run(overload));
                System.err.println("ok " + overload + ": peaks " + passed.get(overload).values());
            } catch (AssertionError | RuntimeException e) {
                System.err.println("FAILED " + overload + ": " + e.toString().lines().limit(2).toList());
                if (cases.size() == 1 || e instanceof RuntimeException) {
                    e.printStackTrace();
                }
            }
        });
        System.out.printf(Locale.ROOT, HEAD, passed.size());
        for (Measure measure : Measure.values()) {
            cases.stream().filter(each -> passed.containsKey(each) && passed.get(each).get(measure) > 0)
                    .sorted(Comparator.comparingLong(each -> -passed.get(each).get(measure))).limit(CASES_PER_MEASURE)
                    .forEach(each -> System.out.printf(Locale.ROOT, "| %s | %,d | %,d | %s |%n", measure.title,
                            measure.limit, passed.get(each).get(measure), each));
        }
        System.exit(cases.isEmpty() || passed.size() < cases.size() ? 1 : 0);
    }
}
