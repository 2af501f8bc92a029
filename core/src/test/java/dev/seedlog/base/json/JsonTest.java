package dev.seedlog.base.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {

    @Test
    void anObjectKeepsTheOrderOfItsMembers() {
        String text = "{\"b\":1,\"a\":[true,false,null,\"x\"],\"c\":{},\"d\":[]}";
        assertEquals(text, JsonObject.parse(text).toString());
    }

    @Test
    void ignoresWhiteSpaceBetweenTokens() {
        assertEquals("{\"a\":[1,-2]}", JsonObject.parse(" {\t\"a\" :\r\n[ 1 , -2 ] } ").toString());
    }

    @Test
    void numbersAreWholeOrNot() {
        assertEquals(Arrays.asList(0L, -1L, Long.MAX_VALUE, 1.5, 100.0, -0.25), value(
                "[0,-1,9223372036854775807,1.5,1e2,-2.5E-1]"));
    }

    @Test
    void escapesAreUndone() {
        assertEquals("\"\\/\b\f\n\r\t\u20ac", value("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u20aC\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{", "[", "[1", "[1,]", "{\"a\"}", "{\"a\":}", "{\"a\":1,}", "{a:1}",
        "{\"a\":1 2}", "tru", "nul", "01", "-", "1.", "1e", "+1", ".5", "\"", "\"\\x\"", "\"\\u12g4\"", "\"\n\"",
        "1 1", "[1]]",
        "{\"a\":1,\"a\":2}", "9223372036854775808", "// comment", "'a'", "NaN"})
    void rejectsInvalidJson(String text) {
        assertThrows(JsonException.class, () -> value(text));
    }

    @Test
    void deepNestingIsRejectedBeforeItExhaustsTheStack() {
        assertThrows(JsonException.class, () -> value("[".repeat(100_000)));
    }

    @Test
    void aMemberOfTheWrongKindIsNamed() {
        JsonObject object = JsonObject.parse("{\"a\":\"x\",\"b\":5000000000,\"c\":1.5,\"d\":null}");
        for (String name : List.of("a", "b", "c", "d", "e")) {
            JsonException e = assertThrows(JsonException.class, () -> object.int32(name));
            assertEquals(true, e.getMessage().contains("'" + name + "'"), e.getMessage());
        }
    }

    @Property
    void textsRoundTrip(@ForAll String text) {
        assertEquals(text, JsonObject.parse(new JsonObject().put("a", text).toString()).text("a"));
    }

    @Property
    void anyTextIsParsedOrRejectedWithAJsonError(@ForAll String text) {
        try {
            JsonObject.parse(text);
        } catch (JsonException expected) {
            assertEquals(true, expected.getMessage().contains("JSON"));
        }
    }

    private static Object value(String text) {
        return JsonObject.parse("{\"a\":" + text + "}").members().get("a");
    }
}
