package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * An Avro schema.
 *
 * @param namedTypes the records, enums and fixed types that this schema and its references define
 */
record AvroSchema(String text, Schema schema, Map<String, Schema> namedTypes) implements ParsedSchema {

    static AvroSchema parse(String text, Collection<ParsedSchema> imports) {
        String compact = Json.parse(text).toString();
        Map<String, Schema> imported = new LinkedHashMap<>();
        imports.forEach(each -> imported.putAll(((AvroSchema) each).namedTypes));
        // Like Confluent's registry by default, accept default values that do not match their field's type.
        Schema.Parser parser = new Schema.Parser(NameValidator.UTF_VALIDATOR).setValidateDefaults(false);
        Schema schema = parser.addTypes(imported.values()).parse(compact);
        return new AvroSchema(compact, schema, parser.getTypes());
    }

    @Override
    public String normalized() {
        return Json.sorted(Json.parse(schema.toString())).toString();
    }

    @Override
    public JsonNode decode(byte[] data) throws IOException {
        return AvroValues.decode(schema, data);
    }

    @Override
    public byte[] encode(JsonNode value) throws IOException {
        return AvroValues.encode(schema, value);
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(schema, ((AvroSchema) writer).schema).getResult()
                .getIncompatibilities().stream()
                .map(each -> each.getType() + " at " + each.getLocation() + ": " + each.getMessage()).toList();
    }
}
