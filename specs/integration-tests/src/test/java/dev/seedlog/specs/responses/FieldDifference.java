package dev.seedlog.specs.responses;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * A field in which two responses differ.
 *
 * @param field its path; the elements of arrays are named by their keys, so that their order does not count
 * @param kafka the value of Apache Kafka as JSON, or null
 * @param seedlog the value of Seedlog, or null
 */
record FieldDifference(String field, String kafka, String seedlog) {

    private static final List<String> IDENTIFYING = List.of("resourceName", "name", "topicName", "topic", "topicId",
            "feature", "partitionIndex", "partitionId", "partition", "index", "apiKey", "groupId", "key", "nodeId",
            "brokerId", "user", "logDir", "memberId", "replicaId", "entityType");

    /** All differences of two responses. */
    static List<FieldDifference> between(JsonNode kafka, JsonNode seedlog) {
        List<FieldDifference> found = new ArrayList<>();
        compare("", kafka, seedlog, found);
        return found;
    }

    private static void compare(String path, JsonNode kafka, JsonNode seedlog, List<FieldDifference> found) {
        if (Objects.equals(kafka, seedlog)) {
            return;
        }
        Map<String, JsonNode> ofKafka = parts(kafka);
        Map<String, JsonNode> ofSeedlog = parts(seedlog);
        if (ofKafka == null || ofSeedlog == null) {
            found.add(new FieldDifference(path, String.valueOf(kafka), String.valueOf(seedlog)));
            return;
        }
        Set<String> names = new TreeSet<>(ofKafka.keySet());
        names.addAll(ofSeedlog.keySet());
        for (String name : names) {
            String of = path.isEmpty() || name.startsWith("[") ? path : path + ".";
            compare(of + name, ofKafka.get(name), ofSeedlog.get(name), found);
        }
    }

    /** The fields of a structure, or the structures of an array; null if it is neither. */
    private static Map<String, JsonNode> parts(JsonNode node) {
        Map<String, JsonNode> parts = new LinkedHashMap<>();
        if (node != null && node.isObject()) {
            node.properties().forEach(field -> parts.put(field.getKey(), field.getValue()));
            return parts;
        }
        if (node == null || !node.isArray() || !node.isEmpty() && !node.get(0).isObject()) {
            return null;
        }
        // Kafka shuffles the results of DeleteTopics, also those with equal names. Nameless results keep their order.
        Comparator<JsonNode> order = Comparator.comparing(each -> nameOf(each).isEmpty() ? "" : each.toString());
        for (JsonNode element : node.valueStream().sorted(order).toList()) {
            String name = nameOf(element);
            String unique = name;
            for (int i = 2; parts.containsKey("[" + unique + "]"); i++) {
                unique = name + "#" + i;
            }
            parts.put("[" + unique + "]", element);
        }
        return parts;
    }

    /** The key that identifies a structure in an array; empty if it has none. */
    private static String nameOf(JsonNode element) {
        if (element.has("entity")) {
            List<String> parts = new ArrayList<>();
            element.get("entity").forEach(part -> parts.add(part.toString()));
            return String.join(",", new TreeSet<>(parts));
        }
        String type = element.has("resourceType") ? element.get("resourceType").asText() + ":" : "";
        return type + IDENTIFYING.stream().filter(element::hasNonNull).findFirst()
                .map(field -> element.get(field).asText())
                .orElse(element.has("principal") ? element.toString() : "");
    }
}
