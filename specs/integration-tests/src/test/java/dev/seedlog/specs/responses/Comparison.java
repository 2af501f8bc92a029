package dev.seedlog.specs.responses;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the differences of all responses with the listed ones. */
final class Comparison {

    private final List<ListedDifference> listed = new ArrayList<>();
    private final Set<String> found = new HashSet<>();
    /** The versions of each difference that no line covers. */
    private final Map<String, List<Integer>> notListed = new LinkedHashMap<>();

    /** Accepts the differences that are listed in files of {@code specs/protocol}. */
    Comparison(String... files) throws IOException {
        for (String file : files) {
            listed.addAll(ListedDifference.of(file));
        }
    }

    /** Sends requests to both clusters, in every version that both serve. */
    void askBoth(List<Request> requests, RespondingCluster kafka, RespondingCluster seedlog) throws Exception {
        for (Request request : requests) {
            for (short version : versions(request, kafka, seedlog)) {
                add(request, version, kafka.respond(request, version), seedlog.respond(request, version));
            }
        }
    }

    /** Sends each request to both clusters once, in the newest version that both serve. */
    void askBothOnce(List<Request> requests, RespondingCluster kafka, RespondingCluster seedlog) throws Exception {
        for (Request request : requests) {
            short version = versions(request, kafka, seedlog).last();
            add(request, version, kafka.respond(request, version), seedlog.respond(request, version));
        }
    }

    private static NavigableSet<Short> versions(Request request, RespondingCluster kafka, RespondingCluster seedlog) {
        short[] ofKafka = kafka.versions(request);
        short[] ofSeedlog = seedlog.versions(request);
        assertTrue(ofKafka != null && ofSeedlog != null, "both serve " + request);
        int lowest = Math.max(request.lowestVersion(), Math.max(ofKafka[0], ofSeedlog[0]));
        int highest = Math.min(request.highestVersion(), Math.min(ofKafka[1], ofSeedlog[1]));
        return IntStream.rangeClosed(lowest, highest).mapToObj(version -> (short) version)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void add(Request request, int version, JsonNode kafka, JsonNode seedlog) {
        for (FieldDifference difference : differences(kafka, seedlog)) {
            List<ListedDifference> covering = listed.stream()
                    .filter(line -> line.covers(request.api().name, difference)).toList();
            covering.forEach(line -> found.add(line.line()));
            if (covering.isEmpty()) {
                notListed.computeIfAbsent(String.join("\t", request.api().name, difference.field(),
                        difference.kafka(), difference.seedlog(), request.name()), any -> new ArrayList<>())
                        .add(version);
            }
        }
    }

    /** If Seedlog rejects an entire request that Kafka accepts, only the error code is compared. */
    private static List<FieldDifference> differences(JsonNode kafka, JsonNode seedlog) {
        boolean isRejected = kafka.path("errorCode").asInt() == 0 && seedlog.path("errorCode").asInt() != 0;
        return FieldDifference.between(kafka, seedlog).stream()
                .filter(difference -> !isRejected || difference.field().equals("errorCode")).toList();
    }

    /** Asserts that all differences are listed, and that each line of this file covers one. */
    void assertListedIn(String file) {
        assertAll(() -> assertEquals("", notListed(), "not in specs/protocol/" + file),
                () -> assertEquals("", notFound(file), "in specs/protocol/" + file + ", but no difference any more"));
    }

    /** The differences that are neither fixed nor listed, one in each line, with their versions. */
    private String notListed() {
        return notListed.entrySet().stream().map(each -> each.getKey() + "\t" + each.getValue())
                .collect(Collectors.joining("\n"));
    }

    /** The lines of a file that cover no difference and must be deleted. */
    private String notFound(String file) throws IOException {
        return ListedDifference.of(file).stream().filter(line -> line.always() && !found.contains(line.line()))
                .map(ListedDifference::line).collect(Collectors.joining("\n"));
    }
}
