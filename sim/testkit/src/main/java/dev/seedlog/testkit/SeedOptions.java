package dev.seedlog.testkit;

import java.util.Iterator;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Parses the system properties that select which seeds and faults a simulated test runs. */
final class SeedOptions {

    private static final String SEED = "seedlog.seed";
    private static final String FAULTS = "seedlog.faults";
    private static final String NO_FAULTS = "none";
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");
    private static final Pattern NUMBERS = Pattern.compile(NO_FAULTS + "|\\d{1,9}(,\\d{1,9})*");

    private SeedOptions() {
    }

    /** The plans that the properties select, by default the seeds from 1. A range may run downwards. */
    static Iterator<FaultPlan> plans(int defaultCount) {
        if (defaultCount < 1) {
            throw new IllegalArgumentException("seeds must be at least 1, not " + defaultCount);
        }
        Matcher range = parse(SEED, "1.." + defaultCount, RANGE, "17 or 1..1000");
        long first = Long.parseLong(range.group(1));
        long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
        return LongStream.rangeClosed(0, Math.abs(last - first))
                .mapToObj(step -> planOf(first + step * Long.signum(last - first))).iterator();
    }

    private static FaultPlan planOf(long seed) {
        if (System.getProperty(FAULTS) == null) {
            return FaultPlan.of(seed);
        }
        return FaultPlan.of(seed).only(Stream.of(parse(FAULTS, "", NUMBERS, "2,5 or none").group().split(","))
                .filter(number -> !number.equals(NO_FAULTS)).map(Integer::valueOf).toList());
    }

    private static Matcher parse(String name, String defaultValue, Pattern form, String examples) {
        String value = System.getProperty(name, defaultValue);
        Matcher matcher = form.matcher(value);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "-D" + name + "=" + value + " is invalid: write for example " + examples);
        }
        return matcher;
    }

    /** Whether the user has asked for one seed, and so wants its log. */
    static boolean isSingleSeed() {
        return !System.getProperty(SEED, "..").contains("..");
    }

    /** Returns the JVM options that reproduce a plan. */
    static String repeating(FaultPlan plan) {
        StringJoiner faults = new StringJoiner(",").setEmptyValue(NO_FAULTS);
        plan.numbers().forEach(number -> faults.add(number.toString()));
        return "-D" + SEED + "=" + plan.seed() + (plan.isShrunk() ? " -D" + FAULTS + "=" + faults : "");
    }
}
