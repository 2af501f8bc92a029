package dev.seedlog.base;

import java.util.Locale;
import java.util.Optional;

/** Finds the closest match for a misspelled name, for "did you mean" hints in error messages. */
public final class Spelling {

    private static final int MAX_EDITS = 3;
    /** A name may have one typing error in this many characters, and one in any case. */
    private static final int CHARACTERS_PER_EDIT = 4;

    private Spelling() {
    }

    /** The end of an error message: {@code ; did you mean 'NAME'?}, or nothing if no known name is close. */
    public static String hint(String typed, Iterable<String> known) {
        return closest(typed, known).map(Spelling::hint).orElse("");
    }

    /** The end of an error message that suggests this name. */
    public static String hint(String meant) {
        return "; did you mean '" + meant + "'?";
    }

    /** The known name that needs the fewest edits, if they are few. Case is ignored, and the first of equals wins. */
    public static Optional<String> closest(String typed, Iterable<String> known) {
        String wanted = typed.toLowerCase(Locale.ROOT);
        int allowed = Math.max(1, Math.min(MAX_EDITS, wanted.length() / CHARACTERS_PER_EDIT));
        String best = null;
        for (String name : known) {
            if (Math.abs(name.length() - wanted.length()) <= allowed && !name.equals(typed)) {
                int edits = edits(wanted, name.toLowerCase(Locale.ROOT));
                if (edits <= allowed) {
                    best = name;
                    allowed = edits - 1;
                }
            }
        }
        return Optional.ofNullable(best);
    }

    /** The number of insertions, deletions, replacements and swaps of neighbors (optimal string alignment). */
    private static int edits(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
