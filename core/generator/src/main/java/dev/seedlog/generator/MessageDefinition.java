package dev.seedlog.generator;

import java.util.List;

/**
 * The parsed definition of a message, including its nested structures.
 *
 * @param kind what the message is used for
 * @param apiKey the API key or record type id, or -1 if there is none
 * @param versions the stable versions
 * @param flexible the versions that use the flexible format (KIP-482)
 * @param listeners for a request, the listeners that serve it
 * @param root the top-level fields
 * @param structs the nested structures
 */
record MessageDefinition(MessageKind kind, int apiKey, Versions versions, Versions flexible, List<String> listeners,
        StructDefinition root, List<StructDefinition> structs) {

    String name() {
        return root.name();
    }

    StructDefinition struct(String name) {
        return structs.stream().filter(struct -> struct.name().equals(name)).findFirst().orElseThrow();
    }
}
