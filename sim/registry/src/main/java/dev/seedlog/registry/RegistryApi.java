package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seedlog.registry.CompatibilityRules.Verdict;
import dev.seedlog.registry.RegistryException.Code;
import dev.seedlog.registry.Subjects.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Implements the operations of Confluent's "Schema Registry API Reference". Handles one request at a time. */
final class RegistryApi {

    private final SchemaIds ids = new SchemaIds();
    private final Subjects subjects = new Subjects();
    private final CompatibilityRules rules = new CompatibilityRules();
    private final Map<String, Function<RegistryRequest, Object>> routes = new LinkedHashMap<>();
    private final Consumer<String> notes;

    /** {@code notes} receives a sentence for each registration that was rejected as incompatible, or not checked. */
    RegistryApi(Consumer<String> notes) {
        this.notes = notes;
        routes.put("GET /", request -> Json.object());
        routes.put("GET /mode", request -> Map.of("mode", "READWRITE"));
        routes.put("GET /schemas", request -> listed(request).stream().map(each -> describe(each, request)).toList());
        routes.put("GET /schemas/types", request -> SchemaType.values());
        routes.put("GET /schemas/ids/{}", request -> describe(ids.get(request.idAt(2)), request));
        routes.put("GET /schemas/ids/{}/schema", request -> textOf(ids.get(request.idAt(2)), request));
        routes.put("GET /schemas/ids/{}/subjects",
                request -> usesOfId(request).stream().map(Version::subject).distinct().toList());
        routes.put("GET /schemas/ids/{}/versions", request -> usesOfId(request).stream()
                .map(each -> Json.object().put("subject", each.subject()).put("version", each.number())).toList());
        addSubjectRoutes();
        routes.put("POST /compatibility/subjects/{}/versions", this::testCompatibility);
        routes.put("POST /compatibility/subjects/{}/versions/{}", this::testCompatibility);
        for (String path : List.of("/config", "/config/{}")) {
            routes.put("GET " + path, this::getConfig);
            routes.put("PUT " + path, this::setConfig);
            routes.put("DELETE " + path, this::deleteConfig);
        }
    }

    private void addSubjectRoutes() {
        routes.put("GET /subjects", request -> listed(request).stream().map(Version::subject).distinct().toList());
        routes.put("POST /subjects/{}", this::lookUp);
        routes.put("DELETE /subjects/{}", this::deleteSubject);
        routes.put("GET /subjects/{}/versions", request -> subjects
                .require(request.subjectAt(1), request.flag("deleted")).stream().map(Version::number).toList());
        routes.put("POST /subjects/{}/versions", this::register);
        routes.put("GET /subjects/{}/versions/{}", request -> describe(versionIn(request), request));
        routes.put("GET /subjects/{}/versions/{}/schema", request -> textOf(versionIn(request).schema(), request));
        routes.put("GET /subjects/{}/versions/{}/referencedby", request -> subjects.referencing(versionIn(request)));
        routes.put("DELETE /subjects/{}/versions/{}",
                request -> subjects.delete(request.subjectAt(1), request.versionAt(3), request.flag("permanent")));
    }

    /**
     * Returns the body of the response.
     *
     * @throws RegistryException if the request fails
     */
    synchronized String handle(RegistryRequest request) {
        for (var route : routes.entrySet()) {
            if (request.matches(route.getKey())) {
                Object result = route.getValue().apply(request);
                return result instanceof String text ? text : Json.of(result).toString();
            }
        }
        throw new RegistryException(Code.UNKNOWN_PATH, "Seedlog's schema registry does not implement "
                + request.method() + " /" + String.join("/", request.path()));
    }

    synchronized Schema schema(int id) {
        return ids.get(id);
    }

    synchronized Version latest(String subject) {
        return subjects.require(subject, Subjects.LATEST, false);
    }

    synchronized void reset() {
        subjects.reset();
        rules.reset();
    }

    private List<Version> listed(RegistryRequest request) {
        // ":*:" stands for all contexts, and this registry has only the default context.
        String prefix = request.query().getOrDefault("subjectPrefix", "").replace(":*:", "");
        Map<Object, Version> listed = new LinkedHashMap<>();
        subjects.all(request.flag("deleted")).stream().filter(version -> version.subject().startsWith(prefix))
                .forEach(version -> listed.put(request.flag("latestOnly") ? version.subject() : version, version));
        return List.copyOf(listed.values());
    }

    private List<Version> usesOfId(RegistryRequest request) {
        int id = request.idAt(2);
        ids.get(id);
        return subjects.all(request.flag("deleted")).stream().filter(version -> version.id() == id).toList();
    }

    private Version versionIn(RegistryRequest request) {
        return subjects.require(request.subjectAt(1), request.versionAt(3), request.flag("deleted"));
    }

    private ObjectNode register(RegistryRequest request) {
        String subject = request.subjectAt(1);
        JsonNode body = request.json();
        Schema schema = schemaIn(body);
        Version version = subjects.find(subject, schema, false).orElse(null);
        int fixedId = body.path("id").asInt();
        if (fixedId > 0) {
            int number = version == null ? subjects.nextNumber(subject) : version.number();
            ids.assign(schema, fixedId);
            version = new Version(subject, body.path("version").asInt() > 0 ? body.path("version").asInt() : number,
                    fixedId, schema, false);
            subjects.preload(version);
        } else if (version == null) {
            requireCompatible(subject, schema);
            int id = ids.assign(schema);
            version = new Version(subject, subjects.nextNumber(subject), id, ids.get(id), false);
            subjects.add(version);
        }
        return describe(version, request);
    }

    private void requireCompatible(String subject, Schema schema) {
        Verdict verdict = rules.check(subject, schema, subjects.of(subject, false));
        if (!verdict.problems().isEmpty()) {
            var rejection = new RegistryException(Code.INCOMPATIBLE_SCHEMA, "Schema being registered is incompatible"
                    + " with an earlier schema for subject \"" + subject + "\", details: " + verdict.problems());
            notes.accept(String.valueOf(rejection.getMessage()));
            throw rejection;
        } else if (!verdict.isChecked()) {
            notes.accept("A new version of subject \"" + subject + "\" was accepted without a compatibility check,"
                    + " which this registry does not have for " + schema.type + " schemas");
        }
    }

    private ObjectNode lookUp(RegistryRequest request) {
        String subject = request.subjectAt(1);
        subjects.require(subject, request.flag("deleted"));
        return describe(subjects.find(subject, schemaIn(request.json()), request.flag("deleted"))
                .orElseThrow(() -> new RegistryException(Code.SCHEMA_NOT_FOUND,
                        "Schema not found in subject '" + subject + "'")),
                request);
    }

    private List<Integer> deleteSubject(RegistryRequest request) {
        List<Integer> numbers = subjects.delete(request.subjectAt(1), request.flag("permanent"));
        rules.remove(request.subjectAt(1));
        return numbers;
    }

    private ObjectNode testCompatibility(RegistryRequest request) {
        String subject = request.subjectAt(2);
        List<Version> versions = subjects.of(subject, false);
        if (request.path().size() > 4 && (!versions.isEmpty() || request.versionAt(4) != Subjects.LATEST)) {
            versions = List.of(subjects.require(subject, request.versionAt(4), false));
        }
        Schema schema = schemaIn(request.json());
        Verdict verdict = rules.check(subject, schema, versions);
        if (verdict.problems().isEmpty() && !verdict.isChecked()) {
            throw new RegistryException(Code.NOT_PERMITTED,
                    "Seedlog's schema registry cannot check the compatibility of " + schema.type + " schemas");
        }
        ObjectNode result = Json.object().put("is_compatible", verdict.problems().isEmpty());
        return request.flag("verbose") ? result.set("messages", Json.of(verdict.problems())) : result;
    }

    private static String configuredSubject(RegistryRequest request) {
        return request.path().size() == 1 ? CompatibilityRules.GLOBAL : request.subjectAt(1);
    }

    private ObjectNode getConfig(RegistryRequest request) {
        String subject = configuredSubject(request);
        Compatibility level = request.flag("defaultToGlobal") ? rules.effective(subject) : rules.configured(subject);
        return Json.object().put("compatibilityLevel", level.name());
    }

    private ObjectNode setConfig(RegistryRequest request) {
        Compatibility level = Compatibility.named(request.json().path("compatibility").asText());
        rules.set(configuredSubject(request), level);
        return Json.object().put("compatibility", level.name());
    }

    private ObjectNode deleteConfig(RegistryRequest request) {
        ObjectNode previous = getConfig(request);
        rules.remove(configuredSubject(request));
        return previous;
    }

    private Schema schemaIn(JsonNode body) {
        if (!body.path("schema").isTextual() || body.path("schema").asText().isBlank()) {
            throw new RegistryException(Code.INVALID_SCHEMA, "The request needs a field 'schema' with a string");
        } else if (!body.path("metadata").isEmpty() || !body.path("ruleSet").isEmpty()) {
            throw new RegistryException(Code.INVALID_SCHEMA,
                    "Seedlog's schema registry does not implement 'metadata' and 'ruleSet'");
        }
        String typeName = body.path("schemaType").asText("");
        SchemaType type = typeName.isEmpty() ? SchemaType.AVRO : SchemaType.named(typeName);
        List<Schema.Reference> references = new ArrayList<>();
        body.path("references").forEach(reference -> references.add(resolve(reference, type)));
        return new Schema(type, body.path("schema").asText(), references);
    }

    private Schema.Reference resolve(JsonNode reference, SchemaType type) {
        Version target;
        try {
            target = subjects.require(reference.path("subject").asText(), reference.path("version").asInt(), true);
        } catch (RegistryException e) {
            throw new RegistryException(Code.INVALID_SCHEMA, "Invalid reference " + reference + ": " + e.getMessage());
        }
        if (target.schema().type != type) {
            throw new RegistryException(Code.INVALID_SCHEMA,
                    "Invalid reference " + reference + ": it is a " + target.schema().type + " schema");
        }
        return new Schema.Reference(reference.path("name").asText(), target.subject(), target.number(), target.id(),
                target.schema());
    }

    private static ObjectNode describe(Version version, RegistryRequest request) {
        return Json.object().put("subject", version.subject()).put("version", version.number()).put("id", version.id())
                .setAll(describe(version.schema(), request));
    }

    private static ObjectNode describe(Schema schema, RegistryRequest request) {
        ObjectNode result = Json.object().put("schemaType", schema.type.name());
        schema.references.forEach(each -> result.withArray("references").addObject().put("name", each.name())
                .put("subject", each.subject()).put("version", each.version()));
        return result.put("schema", textOf(schema, request));
    }

    private static String textOf(Schema schema, RegistryRequest request) {
        return "serialized".equals(request.query().get("format")) ? schema.parse().serialized() : schema.parse().text();
    }
}
