package dev.seedlog.generator;

import java.util.List;

/**
 * The parsed definition of a structure, which is either the top level of a message or a nested type.
 *
 * @param name the structure's name
 * @param path where the structure is first used, such as {@code ProduceRequest.topicData[]}; used as the prefix of
 *     field names
 * @param possible the message versions in which the structure can occur
 * @param fields the fields, in order
 */
record StructDefinition(String name, String path, Versions possible, List<FieldDefinition> fields) {

    String pathOf(FieldDefinition field) {
        return path + "." + field.javaName();
    }
}
