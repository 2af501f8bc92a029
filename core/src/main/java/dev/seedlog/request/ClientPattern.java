package dev.seedlog.request;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * A client-supplied regular expression in RE2 syntax, with a bounded cost. The expression's size is checked before
 * compilation, and matching takes at most {@link #size()} steps per input character. All regular expressions from
 * clients go through this class.
 *
 * <p>An expression of 50 characters can compile to 0.5 MB, so a request keeps only the expression while it waits.
 */
public final class ClientPattern {

    /** The limit of the characters of an expression, after its counted repetitions are written out. */
    public static final int MAX_SIZE = 8_000;
    /** Keeps the recursion of a match within the stack. */
    private static final int MAX_OPERATORS = 2_000;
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
        PatternCost cost =
                expression.length() > MAX_SIZE ? new PatternCost(expression.length(), 0) : PatternCost.of(expression);
        if (cost.size() > MAX_SIZE) {
            throw new IllegalArgumentException(
                    "the expression has more than " + MAX_SIZE + " characters when its repetitions are expanded");
        }
        if (cost.operators() > MAX_OPERATORS) {
            throw new IllegalArgumentException(
                    "the expression has more than " + MAX_OPERATORS + " operators when its repetitions are expanded");
        }
        // RE2/J folds the case of a range character by character, and never ends for some, such as U+1C80.
        if (IGNORES_CASE.matcher(expression).find()
                && (expression.contains("\\x{") || expression.chars().anyMatch(c -> c > MAX_ASCII))) {
            throw new IllegalArgumentException("an expression that ignores case may only have ASCII characters");
        }
        try {
            return new ClientPattern(Pattern.compile(expression), (int) Math.max(cost.size(), expression.length()));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getDescription(), e);
        }
    }

    /** Whether {@link #compile} accepts an expression. */
    public static boolean isValid(String expression) {
        try {
            compile(expression);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** An upper bound of the characters of the expression, after its counted repetitions are written out. */
    public int size() {
        return size;
    }

    /** Whether the entire text matches. */
    public boolean matches(String text) {
        return pattern.matches(text);
    }
}
