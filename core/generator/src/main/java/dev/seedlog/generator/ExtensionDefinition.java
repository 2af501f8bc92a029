package dev.seedlog.generator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The definition of a protocol extension, which is a tagged field that Seedlog adds to Kafka's messages.
 *
 * @param carriers the structures that may contain the field, qualified relative to {@code dev.seedlog.wire}
 * @param about the first sentence of the generated Javadoc
 */
record ExtensionDefinition(String name, int tag, List<String> carriers, String about, List<Part> parts) {

    /**
     * The name of the element type if an extension has only one list. With several lists, each element type is named
     * after its list: {@code MoveEntry} for {@code moves}.
     */
    private static final String ENTRY = "Entry";

    /** Far above the tags that Kafka assigns. */
    private static final int FIRST_TAG = 10_000;

    /** A component of the extension's value. {@code entryParts} applies only to a list of structures. */
    record Part(String name, FieldType type, List<Part> entryParts) {
    }

    /**
     * Reads all extensions.
     *
     * @throws DefinitionException if one is wrong, or two have the same tag in one carrier
     */
    static List<ExtensionDefinition> parseAll(String file, String text) {
        List<ExtensionDefinition> all = new ArrayList<>();
        Set<String> usedTags = new HashSet<>();
        for (JsonNode node : DefinitionParser.readJson(file, text)) {
            String name = DefinitionValues.text(node, "name", file);
            String place = file + ": " + name;
            int tag = node.path("tag").asInt(0);
            List<String> carriers = new ArrayList<>();
            for (JsonNode carrier : node.path("carriers")) {
                if (tag < FIRST_TAG || !usedTags.add(carrier.asString() + " " + tag)) {
                    throw new DefinitionException(place, "tag " + tag + " is not free in " + carrier.asString());
                }
                carriers.add(carrier.asString());
            }
            all.add(new ExtensionDefinition(name, tag, carriers, DefinitionValues.text(node, "about", place),
                    parts(node.path("fields"), place, true)));
        }
        return all;
    }

    private static List<Part> parts(JsonNode fields, String place, boolean isRoot) {
        List<Part> parts = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            JsonNode type = field.getValue();
            if (!type.isObject()) {
                parts.add(new Part(field.getKey(), FieldType.parse(type.asString()), List.of()));
            } else if (isRoot) {
                parts.add(new Part(field.getKey(), FieldType.parse("[]" + entryName(field.getKey(), fields)),
                        parts(type, place, false)));
            } else {
                throw new DefinitionException(place, field.getKey() + ": a list of structures cannot have another");
            }
        }
        return parts;
    }

    private static String entryName(String list, JsonNode fields) {
        boolean isOnlyList = fields.properties().stream().filter(field -> field.getValue().isObject()).count() == 1;
        return isOnlyList ? ENTRY
                : Character.toUpperCase(list.charAt(0))
                        + list.substring(1).replaceFirst("ies$", "y").replaceFirst("s$", "") + ENTRY;
    }
}
