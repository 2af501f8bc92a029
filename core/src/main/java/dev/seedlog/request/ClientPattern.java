package dev.seedlog.request;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * A regular expression that a client has written, in the syntax of RE2. Its size is limited before it is compiled, and
 * a match takes at most {@link #size()} steps for each character. Every expression of a client goes through this class.
 */
public final class ClientPattern {

    /** The limit of the characters of an expression, after its counted repetitions are written out. */
    public static final int MAX_SIZE = 2_000;
    /** The limit of opening parentheses, which bounds the recursion of the compiler. */
    private static final int MAX_GROUPS = 100;
    /** The size of a class such as {@code \pL}, which has hundreds of ranges. */
    private static final int UNICODE_CLASS_SIZE = 50;
    private static final int MAX_ASCII = 0x7F;
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[-msU]*i");

    private final Pattern pattern;
    private final int size;

    private ClientPattern(Pattern pattern, int size) {
        this.pattern = pattern;
        this.size = size;
    }

    /**
     * Compiles an expression.
     *
     * @throws IllegalArgumentException with the reason, if the expression is malformed or above a limit
     */
    public static ClientPattern compile(String expression) {
        long size = expression.length() > MAX_SIZE ? expression.length() : sizeOf(expression);
        if (size > MAX_SIZE) {
            throw new IllegalArgumentException("the expression has more than " + MAX_SIZE
                    + " characters when its repetitions are written out");
        }
        if (expression.chars().filter(c -> c == '(').count() > MAX_GROUPS) {
            throw new IllegalArgumentException("the expression has more than " + MAX_GROUPS + " groups");
        }
        // RE2/J folds the case of a range character by character, and never ends for some, such as U+1C80.
        if (IGNORES_CASE.matcher(expression).find()
                && (expression.contains("\\x{") || expression.chars().anyMatch(c -> c > MAX_ASCII))) {
            throw new IllegalArgumentException("an expression that ignores case may only have ASCII characters");
        }
        try {
            return new ClientPattern(Pattern.compile(expression), (int) size);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getDescription(), e);
        }
    }

    /**
     * An upper bound of the size, found without a parser that could disagree with the real one. A count after a single
     * character or class adds to the size. A count after a group or a quotation multiplies all that is before it.
     */
    private static long sizeOf(String expression) {
        long size = 0;
        for (int at = 0; at < expression.length() && size <= MAX_SIZE; at++) {
            if (expression.charAt(at) == '{') {
                boolean isOfGroup = expression.startsWith(")", at - 1) || expression.startsWith("\\E", at - 2);
                long count = countAt(expression, at + 1);
                size = isOfGroup ? size * count : size + count;
            }
            size += expression.regionMatches(true, at, "\\p", 0, 2) ? UNICODE_CLASS_SIZE : 1;
        }
        return size;
    }

    /** The larger number of a count such as {@code 2,5}; at least 1. */
    private static long countAt(String expression, int start) {
        long max = 1;
        long number = 0;
        for (int at = start; at < expression.length() && max <= MAX_SIZE; at++) {
            char c = expression.charAt(at);
            if (c != ',' && (c < '0' || c > '9')) {
                break;
            }
            number = c == ',' ? 0 : 10 * number + c - '0';
            max = Math.max(max, number);
        }
        return max;
    }

    /** An upper bound of the characters of the expression, after its counted repetitions are written out. */
    public int size() {
        return size;
    }

    /** Whether the whole text matches. */
    public boolean matches(String text) {
        return pattern.matches(text);
    }
}
