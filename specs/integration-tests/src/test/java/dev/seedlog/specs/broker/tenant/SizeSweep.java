package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.seedlog.specs.broker.tenant.ResourceUsage.Resource;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The program behind {@code ci/sim/sweep.sh --sizes}. Prints progress to stderr and the results page to stdout. */
public final class SizeSweep {

    private static final int INPUTS_PER_RESOURCE = 5;
    private static final String HEAD =
            """
                    # Size sweep

                    `ci/sim/sweep.sh --sizes` generated this page from %d simulated runs, one for each client-controlled
                    size. The cluster accepted %d of these inputs in at least one of the tried sizes.
                    specs/testing/README.md#size-sweep
                    describes what a run does and checks. The table
                    shows the most expensive inputs for each resource.

                    | Resource | Limit | Peak | Input | Accepted size | Copies | Phase |
                    |---|--:|--:|---|--:|--:|---|
                    """;

    private SizeSweep() {
    }

    static List<SizedInput> inputs() {
        return Stream.of(ConfigValue.all(), RequestField.all(new TenantCluster().abuser), RecordProperty.all())
                .flatMap(List::stream).toList();
    }

    /** Tries all inputs, or the inputs whose name matches a pattern. Exits with status 1 if a trial fails. */
    public static void main(String[] arguments) {
        Pattern pattern = Pattern.compile(arguments.length == 0 ? "" : arguments[0]);
        List<SizedInput> inputs = inputs().stream().filter(input -> pattern.matcher(input.toString()).find()).toList();
        System.err.println(inputs.size() + " inputs");
        Map<SizedInput, SizeTrial.Result> passed = new ConcurrentHashMap<>();
        AtomicInteger next = new AtomicInteger();
        inputs.parallelStream().map(any -> inputs.get(next.getAndIncrement())).forEach(input -> {
            try {
                SizeTrial.Result result = SizeTrial.run(input);
                assertEquals(List.of(), result.violations(EnumSet.allOf(Resource.class)));
                passed.put(input, result);
                System.err.println("ok " + input + ": " + result.copies() + " copies of size " + result.acceptedSize()
                        + ", peaks " + result.peaks().values().stream().map(ResourceUsage.Peak::value).toList());
            } catch (AssertionError | RuntimeException e) {
                System.err.println("FAILED " + input + ": " + e.toString().lines().limit(2).toList());
                if (inputs.size() == 1) {
                    throw e;
                }
            }
        });
        printPage(passed);
        System.exit(inputs.isEmpty() || passed.size() < inputs.size() ? 1 : 0);
    }

    private static void printPage(Map<SizedInput, SizeTrial.Result> results) {
        System.out.printf(Locale.ROOT, HEAD, results.size(),
                results.values().stream().filter(result -> result.copies() > 0).count());
        for (Resource resource : Resource.values()) {
            List<SizedInput> worst = results.keySet().stream()
                    .sorted(Comparator.comparingLong(input -> -results.get(input).peaks().get(resource).value()))
                    .limit(INPUTS_PER_RESOURCE).toList();
            for (SizedInput input : worst) {
                SizeTrial.Result result = results.get(input);
                ResourceUsage.Peak peak = result.peaks().get(resource);
                System.out.printf(Locale.ROOT, "| %s | %,d | %,d | %s | %s | %,d | %s |%n", resource.title,
                        resource.limit, peak.value(), input, Objects.toString(result.acceptedSize(), "none"),
                        result.copies(), peak.phase());
            }
        }
    }
}
