package dev.seedlog.specs.responses;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of {@code specs/protocol/differences.tsv} or a similar file. In all columns but the last, {@code *} stands
 * for any text and {@code ?} for one character.
 *
 * @param line the line as it is
 * @param always whether it must be found in each run
 */
record ListedDifference(String line, Pattern api, Pattern field, Pattern kafka, Pattern seedlog, boolean always) {

    private static final int COLUMNS = 5;
    private static final String VARIES = "varies";

    static List<ListedDifference> of(String file) throws IOException {
        return Files.readAllLines(Path.of("../protocol", file)).stream().skip(1)
                .map(ListedDifference::parse).toList();
    }

    private static ListedDifference parse(String line) {
        String[] columns = line.split("\t");
        if (columns.length != COLUMNS) {
            throw new IllegalArgumentException("a difference has " + COLUMNS + " columns: " + line);
        }
        boolean varies = columns[2].equals(VARIES);
        return new ListedDifference(line, pattern(columns[0]), pattern(columns[1]),
                pattern(varies ? "*" : columns[2]), pattern(varies ? "*" : columns[3]), !varies);
    }

    private static Pattern pattern(String text) {
        return Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"), Pattern.DOTALL);
    }

    boolean covers(String ofApi, FieldDifference difference) {
        return api.matcher(ofApi).matches() && field.matcher(difference.field()).matches()
                && kafka.matcher(difference.kafka()).matches() && seedlog.matcher(difference.seedlog()).matches();
    }
}
