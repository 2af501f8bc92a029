package dev.seedlog.sim.replay;

import dev.seedlog.sim.report.SeedResult;
import dev.seedlog.sim.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Seeds with a known failure that has not been fixed yet. Their plans are stored in a directory as {@code seed-N.edn}
 * or {@code seed-N.shrunk.edn}. These seeds still run, and are reported as skipped only if the saved violation is their
 * only failure.
 */
public final class OpenSeeds {

    /** No seed is open. */
    public static final OpenSeeds NONE = new OpenSeeds(Map.of());

    /** The violations that concern progress, cost or the tests themselves. All others count as violations of safety. */
    private static final Set<String> SKIPPABLE = Set.of("admin-rejected", "client-failed", "create-topics",
            "denied-wrongly", "fenced-wrongly", "group-rejected", "harness-failed", "hot-loop",
            "authentication-rejected", "control-loop-flooded", "memory-uncharged", "cold-read",
            "memory-exceeded", "memory-leaked", "never-ends", "no-progress", "out-of-memory", "state-limit-exceeded",
            "quota-exceeded", "rejected", "repeated-elections", "request-overtaken", "request-stalled",
            "throttled-too-long", "transaction-rejected");
    private static final Pattern FILE_NAME = Pattern.compile("seed-(-?[0-9]{1,18})(\\.shrunk(-[0-9]+)?)?\\.edn");

    private final Map<Long, OpenPlan> plans;

    private record OpenPlan(Path file, String violation) {
    }

    private OpenSeeds(Map<Long, OpenPlan> plans) {
        this.plans = plans;
    }

    /**
     * Reads the plans of a folder. Files with other names are ignored.
     *
     * @throws BadPlanException if a plan is invalid, has no violation, or has a violation of safety
     */
    public static OpenSeeds read(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(folder)) {
            files = listed.sorted().toList();
        }
        Map<Long, OpenPlan> plans = new TreeMap<>();
        for (Path file : files) {
            Matcher name = FILE_NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                plans.put(Long.valueOf(name.group(1)), new OpenPlan(file, violationIn(file)));
            }
        }
        return new OpenSeeds(plans);
    }

    private static String violationIn(Path file) throws IOException {
        String violation;
        try {
            violation = PlanFile.read(file).violation();
        } catch (BadPlanException e) {
            throw new BadPlanException(file + ": " + e.getMessage());
        }
        if (violation == null) {
            throw new BadPlanException(file + ": its run had no violation; delete the file");
        }
        if (!SKIPPABLE.contains(violation)) {
            throw new BadPlanException(file + ": " + violation + " is a safety violation, which is never skipped");
        }
        return violation;
    }

    /** Returns the result with the verdict {@link Verdict#SKIPPED} if its failure is the known one, else unchanged. */
    public SeedResult evaluate(SeedResult result) {
        OpenPlan plan = plans.get(result.seed());
        boolean isKnown = plan != null && result.verdict().isFailure()
                && result.violations().stream().allMatch(violation -> violation.kind().equals(plan.violation()));
        return isKnown ? result.evaluated(Verdict.SKIPPED, result.violations()) : result;
    }

    /** Says in one line why a seed was skipped. */
    public String reason(long seed) {
        OpenPlan plan = plans.get(seed);
        if (plan == null) {
            throw new IllegalArgumentException("seed " + seed + " is not a known failure");
        }
        return "seed " + seed + " is skipped: its " + plan.violation() + " is a known failure, saved in " + plan.file();
    }
}
