package dev.seedlog.generator;

/**
 * The parsed definition of one field in a message or a nested structure.
 *
 * @param name the name as written in the definition, starting with a capital letter
 * @param type the field type
 * @param versions the versions that include the field
 * @param nullable the versions in which the field can be null
 * @param tag the tag number, and the versions in which the field is tagged
 * @param flexible the versions that encode the field's length in the flexible format
 * @param ignorable whether the value may be dropped when writing a version that does not include the field
 * @param defaultText the default value as written in the definition, or "" if there is none
 */
record FieldDefinition(String name, FieldType type, Versions versions, Versions nullable, Tag tag, Versions flexible,
        boolean ignorable, String defaultText) {

    /** The name of the accessor, the builder's method and the Java field. */
    String javaName() {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    boolean isTagged() {
        return tag.number() >= 0;
    }

    boolean defaultIsNull() {
        return type.canBeNull() && (defaultText.equals("null") || type.isSingle(Primitive.RECORDS));
    }

    /** The versions in which it stands in its place. */
    Versions untagged() {
        if (!isTagged()) {
            return versions;
        }
        // Tagged versions have no end, so what is left is what comes before them.
        Versions before = new Versions(versions.lowest(), tag.versions().lowest() - 1);
        return before.isEmpty() ? Versions.NONE : before;
    }

    /** Marks a Java type as nullable if this field can be null in any version. */
    String annotated(String javaType) {
        return nullable.isEmpty() && !defaultIsNull() ? javaType : "@Nullable " + javaType;
    }

    /** The type of the Java field and of its accessor. */
    String javaType() {
        return annotated(type.javaType());
    }
}
