package dev.seedlog.sim.report;

import dev.seedlog.sim.workload.history.Values;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Abbreviates long numbers in a simulation failure report. */
final class Abbreviations {

    private static final Pattern UUID =
            Pattern.compile("(\\p{XDigit}{4})\\p{XDigit}{4}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern LARGE_NUMBER = Pattern.compile("\\b\\d{13,16}\\b");
    /** Other large numbers, such as timestamps, would have a much larger counter. */
    private static final long MAX_COUNTER = 1 << 24;

    private Abbreviations() {
    }

    /** Writes the values of records as {@code producer:counter}, and four digits of the UUID in a member id. */
    static String apply(String text) {
        return apply(text, Values::text);
    }

    /** The same with other words for the values of records. */
    static String apply(String text, LongFunction<String> valueText) {
        return LARGE_NUMBER.matcher(UUID.matcher(text).replaceAll("$1")).replaceAll(number -> {
            long value = Long.parseLong(number.group());
            return Values.counter(value) < MAX_COUNTER ? Matcher.quoteReplacement(valueText.apply(value))
                    : number.group();
        });
    }
}
