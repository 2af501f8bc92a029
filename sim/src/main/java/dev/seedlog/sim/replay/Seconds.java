package dev.seedlog.sim.replay;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/** The exact text of a duration, as faults have it: {@code 0.25 s}. */
final class Seconds {

    private static final int DECIMALS = 9;
    private static final String UNIT = " s";
    private static final Pattern TEXT = Pattern.compile("-?\\d{1,10}(\\.\\d{1,9})?" + UNIT);

    private Seconds() {
    }

    static String text(long nanos) {
        return BigDecimal.valueOf(nanos, DECIMALS).stripTrailingZeros().toPlainString() + UNIT;
    }

    /** @throws IllegalArgumentException if the text is no duration */
    static long parseNanos(String text) {
        if (TEXT.matcher(text).matches()) {
            BigDecimal nanos =
                    new BigDecimal(text.substring(0, text.length() - UNIT.length())).movePointRight(DECIMALS);
            if (nanos.toBigInteger().bitLength() < Long.SIZE) {
                return nanos.longValue();
            }
        }
        throw new IllegalArgumentException("\"" + text + "\" is no duration such as \"0.25 s\"");
    }
}
