package dev.seedlog.registry;

import static dev.seedlog.registry.RegistryClient.referencing;
import static dev.seedlog.registry.RegistryClient.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the REST API with Avro and JSON schemas. */
class SchemaRegistryTest {

    private static final String ID = "{'name':'id','type':'long'}";
    private static final String NOTE = "{'name':'note','type':'string'}";
    private static final String OPTIONAL_NOTE = "{'name':'note','type':'string','default':''}";

    @AutoClose
    private final RegistryClient client = new RegistryClient();

    private static ObjectNode order(String... fields) {
        return schema("AVRO", "{'type':'record','name':'Order','fields':[" + String.join(",", fields) + "]}");
    }

    private void assertBody(String expected, String request) {
        assertEquals(expected.replace('\'', '"'), client.call(request).body().toString());
    }

    private void setLevel(String path, String level) {
        assertEquals(200, client.call("PUT " + path, Json.object().put("compatibility", level)).status());
    }

    @Test
    void aSchemaHasOneIdWhateverItsNotationAndSubject() {
        int id = client.register("a", order(ID)).id();
        ObjectNode reordered = schema("AVRO", "{ 'fields': [{'type':{'type':'long'},'name':'id'}], 'name':'Order',"
                + " 'type':'record' }");

        assertEquals(id, client.register("a", reordered).id());
        assertEquals(id, client.register("b%2Fc+d", reordered).id());
        assertEquals(id, client.call("POST /subjects/a", reordered).id());
        assertBody("[1]", "GET /subjects/a/versions");
        assertBody("['a','b/c+d']", "GET /schemas/ids/" + id + "/subjects");
        assertEquals(order(ID).get("schema").asText(), client.call("GET /schemas/ids/" + id).text("schema"));
        assertEquals(40403, client.call("POST /subjects/a", order(NOTE)).error());
    }

    @ParameterizedTest
    @CsvSource({"GET /subjects/x/versions, 40401", "GET /subjects/a/versions/2, 40402", "GET /schemas/ids/7, 40403",
        "GET /subjects/a/versions/0, 42202", "GET /config/a, 40408", "GET /associations/resources/x, 404",
        "DELETE /subjects/a?permanent=true, 40405", "DELETE /subjects/a/versions/1?permanent=true, 40407",
        "PUT /config, 42203", "POST /subjects/a/versions, 42201", "GET /subjects/a%0A/versions, 42208"})
    void errorsHaveConfluentsCodes(String request, int code) {
        client.register("a", order(ID));

        var response = client.call(request, "{}");

        assertEquals(code, response.error());
        assertTrue(String.valueOf(code).startsWith(String.valueOf(response.status())));
    }

    @Test
    void aSoftDeletionHidesVersionsAndKeepsTheirIds() {
        int first = client.register("a", order(ID)).id();
        client.register("a", order(ID, OPTIONAL_NOTE));

        assertBody("2", "DELETE /subjects/a/versions/latest");
        assertEquals(40406, client.call("DELETE /subjects/a/versions/2").error());
        assertBody("[1]", "DELETE /subjects/a");
        assertEquals(40404, client.call("DELETE /subjects/a").error());
        assertBody("[]", "GET /subjects");
        assertBody("[1,2]", "GET /subjects/a/versions?deleted=true");
        assertEquals("3", client.register("a", order(NOTE)).text("version"));
        client.call("DELETE /subjects/a");
        assertBody("[1,2,3]", "DELETE /subjects/a?permanent=true");
        assertEquals(200, client.call("GET /schemas/ids/" + first).status());
    }

    /** Version 1 has only an id, and version 2 adds an optional note. */
    @ParameterizedTest
    @CsvSource({"NONE, true, true", "BACKWARD, true, true", "BACKWARD_TRANSITIVE, false, true", "FORWARD, true, false",
        "FORWARD_TRANSITIVE, true, false", "FULL, true, false", "FULL_TRANSITIVE, false, false"})
    void everyLevelIsEnforcedForAvro(String level, boolean mayRequireNote, boolean mayRemoveId) {
        for (String subject : List.of("a", "b")) {
            client.register(subject, order(ID));
            client.register(subject, order(ID, OPTIONAL_NOTE));
        }
        setLevel("/config", level);

        assertEquals(String.valueOf(mayRequireNote),
                client.call("POST /compatibility/subjects/a/versions", order(ID, NOTE)).text("is_compatible"));
        assertEquals(mayRequireNote ? 200 : 409, client.register("a", order(ID, NOTE)).status());
        assertEquals(mayRemoveId ? 200 : 409, client.register("b", order(OPTIONAL_NOTE)).status());
    }

    @Test
    void aCompatibilityThatWasNotCheckedIsNeverClaimed() {
        client.register("a", schema("JSON", "{'type':'string'}"));
        ObjectNode next = schema("JSON", "{'type':'number'}");
        assertEquals(List.of(), client.notes);

        assertEquals(42205, client.call("POST /compatibility/subjects/a/versions/latest", next).error());
        assertEquals(200, client.register("a", next).status());
        assertTrue(client.notes.get(0).contains("without a compatibility check"));
    }

    @Test
    void aReferencedVersionCannotBeDeletedAndStaysResolvableAfterAReset() {
        client.register("order", order(ID));
        ObjectNode list = schema("AVRO", "{'type':'array','items':'Order'}");
        assertEquals(42201, client.register("list", list).error());
        assertEquals(42201, client.register("list", referencing(list.deepCopy(), "Order", "none")).error());
        int id = client.register("list", referencing(list, "Order", "order")).id();

        assertBody("[" + id + "]", "GET /subjects/order/versions/1/referencedby");
        assertEquals(42206, client.call("DELETE /subjects/order").error());
        client.registry.reset();
        assertEquals(list.get("references"), client.call("GET /schemas/ids/" + id).body().get("references"));
        assertEquals(200, client.call("GET /subjects/order/versions/1?deleted=true").status());
    }

    @Test
    void aResetKeepsIdsAndPreloadedSchemas() {
        client.registry.preload("kept", 7, "AVRO", "\"string\"");
        int id = client.register("a", order(ID)).id();
        setLevel("/config/kept", "NONE");

        client.registry.reset();

        assertBody("['kept']", "GET /subjects");
        assertBody("{'compatibilityLevel':'BACKWARD'}", "GET /config/kept?defaultToGlobal=true");
        assertEquals(7, client.register("kept", schema("AVRO", "'string'")).id());
        assertNotEquals(id, client.register("a", order(NOTE)).id());
        assertEquals(id, client.register("b", order(ID)).id());
        assertThrows(IllegalArgumentException.class, () -> client.registry.preload("other", 7, "AVRO", "\"int\""));
    }

    @Test
    void badSchemasGetAnErrorAndTheRegistryKeepsServing() {
        for (ObjectNode bad : List.of(schema("AVRO", "{'type':'nothing'}"), schema("AVRO", "[".repeat(100_000)),
                schema("JSON", "[]"), schema("XML", "<a/>"), schema("PROTOBUF", "message A {".repeat(100_000)),
                schema("PROTOBUF", "package " + "p".repeat(501) + ";"),
                schema("AVRO", "{'type':'fixed','name':'F','size':1,'namespace':'" + "n".repeat(501) + "'}"),
                schema("PROTOBUF", "AAAA"), schema("PROTOBUF", "import '/etc/passwd';"))) {
            assertEquals(42201, client.register("a", bad).error());
        }
        assertEquals(400, client.call("POST /subjects/a/versions", "{").status());
        assertEquals(413, client.register("a", schema("JSON", " ".repeat(3 << 20))).status());
        assertEquals(200, client.register("a", order("{'name':'next','type':['null','Order']}")).status());
    }

    @Test
    void typesThatExpandExponentiallyAreStoredButNotCompared() {
        for (String leaf : List.of("'int'", "'string'")) {
            String type = "{'type':'record','name':'L0','fields':[{'name':'a','type':" + leaf + "}]}";
            for (int level = 1; level < 40; level++) {
                type = "{'type':'record','name':'L" + level + "','fields':[{'name':'a','type':" + type
                        + "},{'name':'b','type':'L" + (level - 1) + "'}]}";
            }
            assertEquals(leaf.equals("'int'") ? 0 : 42205, client.register("a", schema("AVRO", type)).error());
        }
    }

    @Test
    void layeredReferencesAreParsedOnce() {
        client.register("C0", schema("AVRO", "{'type':'fixed','name':'C0','size':1}"));
        client.register("C1", schema("AVRO", "{'type':'fixed','name':'C1','size':1}"));
        for (int i = 2; i < 60; i++) {
            ObjectNode layer = schema("AVRO", ("{'type':'record','name':'C%d','fields':[{'name':'a','type':'C%d'},"
                    + "{'name':'b','type':'C%d'}]}").formatted(i, i - 1, i - 2));
            referencing(referencing(layer, "a", "C" + (i - 1)), "b", "C" + (i - 2));
            assertEquals(200, client.register("C" + i, layer).status());
        }
    }

    @Test
    void aChainOfReferencesHasALimit() {
        int length = 1;
        client.register("s0", schema("JSON", "{}"));
        while (length < 300
                && client.register("s" + length, referencing(schema("JSON", "{}"), "a", "s" + (length - 1)))
                        .status() == 200) {
            length++;
        }

        assertEquals(201, length);
    }

    @Test
    void theSchemasHaveASizeLimit() {
        int count = 0;
        String padding = "x".repeat(1 << 20);
        while (count < 100 && client.register("s" + count, schema("JSON", "{'" + count + "':'" + padding + "'}"))
                .status() == 200) {
            count++;
        }

        assertEquals(15, count);
    }

    @ParameterizedTest
    @CsvSource({"Host: 127.0.0.1:80, 200", "Host: [::1]:80, 200", "Host: Registry.Test, 200", "Host: evil.test, 403",
        "Host: 127.0.0.1.evil.test, 403", "Origin: http://evil.test, 403", "Authorization: Basic eDp5, 200"})
    void webPagesAreRejected(String header, int status) {
        assertEquals(status, client.call("GET /subjects", header, "").status());
    }
}
