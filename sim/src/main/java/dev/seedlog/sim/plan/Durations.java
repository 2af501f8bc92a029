package dev.seedlog.sim.plan;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses the durations in a plan without loss of precision. Durations are written as {@code 0.25 s}; the
 * parser also accepts {@code 250ms}.
 */
public final class Durations {

    /** A number and a unit, with or without a blank between them. */
    static final String PATTERN = "(\\d{1,10}(?:\\.\\d{1,9})?) ?(us|ms|s|m|h)";

    private static final int DECIMALS = 9;
    private static final Pattern TEXT = Pattern.compile(PATTERN);
    private static final Map<String, TimeUnit> UNITS = Map.of("us", TimeUnit.MICROSECONDS, "ms", TimeUnit.MILLISECONDS,
            "s", TimeUnit.SECONDS, "m", TimeUnit.MINUTES, "h", TimeUnit.HOURS);

    private Durations() {
    }

    /** The text in seconds. */
    public static String text(long nanos) {
        return BigDecimal.valueOf(nanos, DECIMALS).stripTrailingZeros().toPlainString() + " s";
    }

    /**
     * Reads a duration.
     *
     * @throws IllegalArgumentException if the text is none
     */
    public static long parseNanos(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a duration such as \"12s\" or \"300ms\"; the units are us, ms, s, m and h");
        }
        long unitNanos = requireNonNull(UNITS.get(parts.group(2))).toNanos(1);
        BigInteger nanos = new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(unitNanos)).toBigInteger();
        if (nanos.bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("\"" + text + "\" is too long");
        }
        return nanos.longValue();
    }
}
