package dev.seedlog.specs.responses;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A request for both clusters: a line of {@code requests.tsv}.
 *
 * @param controller whether it is sent to the controller's listener
 * @param lowestVersion the first version that has these fields
 * @param highestVersion the last version that has them
 * @param name a description
 * @param fields JSON of the fields that are not defaults
 */
record Request(boolean controller, ApiKeys api, int lowestVersion, int highestVersion, String name, String fields) {

    static final JsonMapper JSON = JsonMapper.builder()
            .configure(JsonParser.Feature.ALLOW_UNQUOTED_FIELD_NAMES, true)
            .configure(JsonParser.Feature.ALLOW_SINGLE_QUOTES, true).build();
    private static final int COLUMNS = 5;
    private static final String UNTIL = ", until ";

    /** The requests of a file. */
    static List<Request> of(String file) throws IOException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(
                Request.class.getResourceAsStream(file), StandardCharsets.UTF_8))) {
            return reader.lines().filter(line -> !line.startsWith("#")).map(Request::parse).toList();
        }
    }

    /** The text that the response must have before it is compared; empty if the first response counts. */
    String awaitedText() {
        int at = name.indexOf(UNTIL);
        return at < 0 ? "" : name.substring(at + UNTIL.length());
    }

    private static Request parse(String line) {
        String[] columns = line.split("\t", COLUMNS);
        ApiKeys api = Arrays.stream(ApiKeys.values()).filter(each -> each.name.equals(columns[1])).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no API is called " + columns[1]));
        String[] versions = (columns[2].isEmpty() ? "0-" : columns[2]).split("-", 2);
        int highest = versions[versions.length - 1].isEmpty() ? Short.MAX_VALUE
                : Integer.parseInt(versions[versions.length - 1]);
        return new Request(columns[0].equals("controller"), api, Integer.parseInt(versions[0]), highest, columns[3],
                InvalidValues.expand(columns[4]));
    }
}
