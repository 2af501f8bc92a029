package dev.seedlog.generator;

import tools.jackson.databind.JsonNode;

/** Parses and validates one field of a message definition. */
final class FieldParser {

    private final String place;
    private final JsonNode node;
    private final Versions messageFlexible;

    FieldParser(String file, String owner, JsonNode node, Versions messageFlexible) {
        this.place = file + ": " + owner + "." + node.path("name").asString("?");
        this.node = node;
        this.messageFlexible = messageFlexible;
    }

    /**
     * The field.
     *
     * @throws DefinitionException naming it, if something about it is wrong
     */
    FieldDefinition parse() {
        String name = DefinitionValues.text(node, "name", place);
        if (!name.matches("[A-Za-z][A-Za-z0-9]*")) {
            throw new DefinitionException(place, "'" + name + "' cannot be the name of a field");
        }
        FieldType type = type();
        Versions tagged = DefinitionValues.versions(node, "taggedVersions", Versions.NONE, place);
        Versions versions = DefinitionValues.versions(node, "versions", tagged.isEmpty() ? null : tagged, place);
        Versions nullable = DefinitionValues.versions(node, "nullableVersions", Versions.NONE, place);
        if (!nullable.isEmpty() && !type.canBeNull()) {
            throw new DefinitionException(place, "a field of type " + node.get("type").asString() + " cannot be null");
        }
        Versions flexible = DefinitionValues.versions(node, "flexibleVersions", messageFlexible, place);
        // Kafka takes a JSON null for no default at all; only the text "null" means null.
        String defaultText = node.path("default").isNull() ? "" : node.path("default").asString("");
        FieldDefinition field = new FieldDefinition(capitalized(name), type, versions, nullable, tag(tagged, versions),
                flexible, node.path("ignorable").asBoolean(false),
                defaultText);
        checkDefault(field);
        return field;
    }

    private static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private FieldType type() {
        try {
            return FieldType.parse(DefinitionValues.text(node, "type", place));
        } catch (IllegalArgumentException e) {
            throw new DefinitionException(place, String.valueOf(e.getMessage()), e);
        }
    }

    private Tag tag(Versions tagged, Versions versions) {
        if (!node.has("tag")) {
            if (!tagged.isEmpty()) {
                throw new DefinitionException(place, "has taggedVersions and no tag");
            }
            return Tag.NONE;
        }
        if (tagged.isEmpty() || tagged.highest() != Versions.OPEN || !versions.contains(tagged)) {
            throw new DefinitionException(place, "has a tag, so its taggedVersions (" + tagged
                    + ") must be an open range within its versions (" + versions + ")");
        }
        int number = node.get("tag").asInt(-1);
        if (number < 0) {
            throw new DefinitionException(place, "tag '" + node.get("tag").asString("") + "' is not a number from 0");
        }
        return new Tag(number, tagged);
    }

    private void checkDefault(FieldDefinition field) {
        if (field.defaultText().equals("null") && !field.nullable().contains(field.versions())) {
            throw new DefinitionException(place, "is null by default, but not nullable in all its versions");
        }
        try {
            new JavaDefaults(field).literal();
        } catch (IllegalArgumentException e) {
            throw new DefinitionException(place, "'" + field.defaultText() + "' cannot be its default", e);
        }
    }
}
