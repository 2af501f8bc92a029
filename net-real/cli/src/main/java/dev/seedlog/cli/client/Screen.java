package dev.seedlog.cli.client;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of a terminal, in characters. */
public record Screen(int rows, int columns) {

    /** An escape sequence has zero width. */
    private static final Pattern ESCAPE_OR_CHARACTER = Pattern.compile("(\u001B\\[\\d*m)|.");
    private static final String RESET_STYLE = "\u001B[0m";

    /**
     * The beginning of a text that the terminal shows without scrolling. The cursor keeps the last row.
     *
     * @param hint follows the number of the rows that are left out
     */
    public String fit(String text, String hint) {
        List<String> all = text.lines().flatMap(line -> wrap(line).stream()).toList();
        if (all.size() < rows) {
            return text;
        }
        List<String> shown = new ArrayList<>(all.subList(0, Math.max(1, rows - 2)));
        if (rows > 2) {
            shown.add(wrap(RESET_STYLE + "... " + (all.size() - shown.size()) + " more lines; " + hint).get(0));
        }
        return String.join("\n", shown) + "\n";
    }

    /** The rows of a line, as the terminal wraps it. */
    private List<String> wrap(String line) {
        List<String> wrapped = new ArrayList<>();
        int start = 0;
        int width = 0;
        for (Matcher next = ESCAPE_OR_CHARACTER.matcher(line); next.find();) {
            if (next.group(1) == null && ++width > columns) {
                wrapped.add(line.substring(start, next.start()));
                start = next.start();
                width = 1;
            }
        }
        wrapped.add(line.substring(start));
        return wrapped;
    }
}
