package dev.seedlog.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.DescriptorProtos;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the two forms of a Protobuf schema, and the compatibility rules. */
class ProtobufSchemaTest {

    private static final String MONEY = "syntax = \"proto3\"; package shop; message Money { int64 cents = 1; }";
    private static final String ORDER = """
            syntax = "proto3";
            package shop;
            import "money.proto";
            import "google/protobuf/timestamp.proto";
            option java_package = "example";
            // An order.
            message Order {
              enum State { NEW = 0; PAID = 1; }
              message Line { string item = 1; Money price = 2; }
              optional string note = 7;
              repeated Line lines = 1;
              map<string, Line> lines_by_item = 2;
              oneof payment { string card = 3; bytes token = 4; }
              State state = 5;
              google.protobuf.Timestamp time = 6;
            }
            """;

    private static ParsedSchema parse(String text) {
        return SchemaType.PROTOBUF.parse(text, Map.of("money.proto", SchemaType.PROTOBUF.parse(MONEY, Map.of())));
    }

    @Test
    void aTextAndItsDescriptorAreTheSameSchema() {
        ParsedSchema text = parse(ORDER);
        ParsedSchema descriptor = parse(text.serialized());

        assertEquals(ORDER, text.text());
        assertEquals(text.normalized(), descriptor.normalized());
        assertEquals(text.normalized(), parse(descriptor.text()).normalized());
    }

    /** Protobuf's own descriptor has proto2 labels, defaults and nested types. */
    @Test
    void aDescriptorFromProtocCanBePrintedAndParsedAgain() {
        byte[] compiled = DescriptorProtos.getDescriptor().toProto().toByteArray();
        ParsedSchema descriptor = parse(Base64.getEncoder().encodeToString(compiled));

        assertEquals(descriptor.normalized(), parse(descriptor.text()).normalized());
    }

    @Test
    void anImportMustBeAReference() {
        assertThrows(RegistryException.class, () -> SchemaType.PROTOBUF.parse(ORDER, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            optional int32 a = 1;                | optional int64 b = 1; optional string c = 2;  |
            optional string a = 1;               | repeated bytes a = 1;                         |
            optional int32 a = 1;                | oneof o { int32 a = 1; string b = 2; }        |
            optional int32 a = 1;                |                                               |
            optional M a = 1;                    | optional M a = 1; optional M b = 2;           |
            optional int32 a = 1;                | optional string a = 1;                        | FIELD_TYPE_CHANGED
            map<string, int32> a = 1;            | map<string, string> a = 1;                    | FIELD_TYPE_CHANGED
            optional int32 a = 1;                | repeated int32 a = 1;         | FIELD_NUMERIC_LABEL_CHANGED
            required int32 a = 1;                |                               | REQUIRED_FIELD_REMOVED
                                                 | required int32 a = 1;         | REQUIRED_FIELD_ADDED
            oneof o { int32 a = 1; bool b = 2; } | oneof o { int32 a = 1; }      | ONEOF_FIELD_REMOVED
            message N {}                         |                               | MESSAGE_REMOVED
            optional bool a=1; optional bool b=2;| oneof o { bool a=1; bool b=2; } | MULTIPLE_FIELDS_MOVED_TO_ONEOF
            """)
    void changesAreClassified(String before, String after, String problem) {
        ParsedSchema writer = parse("message M { " + (before == null ? "" : before) + " }");
        ParsedSchema reader = parse("message M { " + (after == null ? "" : after) + " }");

        assertEquals(problem == null ? List.of() : List.of(problem),
                reader.problemsReading(writer).stream().map(each -> each.split(" ", 2)[0]).toList());
    }
}
