package dev.seedlog.generator;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses a Kafka message definition file, which is JSON with {@code //} comments. */
final class DefinitionParser {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .build();

    private final String file;
    private final JsonNode json;
    private Versions flexible = Versions.NONE;
    /** The structures whose fields are being parsed. */
    private final Set<String> unfinished = new HashSet<>();
    private final Map<String, JsonNode> common = new LinkedHashMap<>();
    private final Map<String, JsonNode> sources = new LinkedHashMap<>();
    private final Map<String, StructDefinition> structs = new LinkedHashMap<>();

    private DefinitionParser(String file, JsonNode json) {
        this.file = file;
        this.json = json;
    }

    /**
     * Reads a definition.
     *
     * @return null if the message has no stable version, which is how retired APIs are kept
     * @throws DefinitionException if the definition is not what it should be
     */
    static @Nullable MessageDefinition parse(String file, String text) {
        return new DefinitionParser(file, readJson(file, text)).message();
    }

    static JsonNode readJson(String file, String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            throw new DefinitionException(file, "is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    private @Nullable MessageDefinition message() {
        String name = DefinitionValues.text(json, "name", file);
        MessageKind kind = MessageKind.named(DefinitionValues.text(json, "type", file));
        if (kind == null) {
            throw new DefinitionException(file, "unknown type '" + json.get("type").asString() + "'");
        }
        Versions valid = DefinitionValues.versions(json, "validVersions", null, file);
        if (json.path("latestVersionUnstable").asBoolean(false)) {
            valid = new Versions(valid.lowest(), valid.highest() - 1);
        }
        if (valid.isEmpty()) {
            return null;
        }
        if (valid.highest() == Versions.OPEN) {
            throw new DefinitionException(file, "validVersions " + valid + " have no end");
        }
        flexible = DefinitionValues.versions(json, "flexibleVersions", null, file);
        for (JsonNode struct : json.path("commonStructs")) {
            common.put(DefinitionValues.text(struct, "name", file), struct);
        }
        StructDefinition root = new StructDefinition(name, name, valid, fields(json, name, valid));
        List<String> listeners = new ArrayList<>();
        json.path("listeners").forEach(listener -> listeners.add(listener.asString()));
        return new MessageDefinition(kind, json.path("apiKey").asInt(-1), valid, flexible.intersect(valid),
                List.copyOf(listeners), root, List.copyOf(structs.values()));
    }

    private List<FieldDefinition> fields(JsonNode owner, String path, Versions possible) {
        JsonNode list = owner.get("fields");
        if (list == null || !list.isArray()) {
            throw new DefinitionException(file, path + " has no fields");
        }
        List<FieldDefinition> fields = new ArrayList<>();
        for (JsonNode node : list) {
            FieldDefinition field = new FieldParser(file, path, node, flexible).parse();
            if (fields.stream().anyMatch(other -> other.javaName().equals(field.javaName()))) {
                throw new DefinitionException(file, path + "." + field.javaName() + " is there twice");
            }
            if (field.type().struct() != null) {
                struct(node, field, path, possible.intersect(field.versions()));
            }
            fields.add(field);
        }
        checkTags(path, fields);
        return List.copyOf(fields);
    }

    /** Adds the structure that a field refers to, or widens it if another field did so before. */
    private void struct(JsonNode node, FieldDefinition field, String owner, Versions possible) {
        String name = requireNonNull(field.type().struct());
        String path = owner + "." + field.javaName() + (field.type().array() ? "[]" : "");
        JsonNode source = node.has("fields") ? node : common.get(name);
        if (source == null) {
            throw new DefinitionException(file, path + ": there is no structure " + name);
        }
        StructDefinition before = structs.get(name);
        JsonNode other = sources.putIfAbsent(name, source);
        if (other != null && other != source) {
            throw new DefinitionException(file, path + ": structure " + name + " is there twice");
        }
        if (unfinished.contains(name)) {
            throw new DefinitionException(file, path + ": structure " + name + " contains itself");
        }
        Versions all = before == null ? possible : before.possible().span(possible);
        if (before == null || !before.possible().contains(all)) {
            String first = before == null ? path : before.path();
            structs.put(name, new StructDefinition(name, first, all, List.of()));
            unfinished.add(name);
            structs.put(name, new StructDefinition(name, first, all, fields(source, first, all)));
            unfinished.remove(name);
        }
    }

    private void checkTags(String path, List<FieldDefinition> fields) {
        List<Integer> tags = fields.stream().filter(FieldDefinition::isTagged).map(field -> field.tag().number())
                .sorted().toList();
        for (int i = 0; i < tags.size(); i++) {
            if (tags.get(i) != i) {
                throw new DefinitionException(file, path + ": tags must be 0, 1, 2 and so on, but are " + tags);
            }
        }
    }
}
