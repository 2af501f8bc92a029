package dev.seedlog.registry;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the changes after which a Protobuf schema cannot read the records of an earlier schema. The rules are those in
 * Confluent's "Schema Evolution and Compatibility" and in the Protobuf guide's "Updating a Message Type". Fields are
 * matched by number.
 */
final class ProtobufChanges {

    private final List<String> problems = new ArrayList<>();
    /** The full names of the messages that have been compared, because messages can be recursive. */
    private final Set<String> compared = new HashSet<>();

    private ProtobufChanges() {
    }

    static List<String> incompatible(FileDescriptor writer, FileDescriptor reader) {
        if (!writer.getPackage().equals(reader.getPackage())) {
            return List.of("PACKAGE_CHANGED from '" + writer.getPackage() + "' to '" + reader.getPackage() + "'");
        }
        ProtobufChanges changes = new ProtobufChanges();
        changes.compare(writer.getMessageTypes(), reader.getMessageTypes());
        return changes.problems;
    }

    private void compare(List<Descriptor> written, List<Descriptor> read) {
        written.stream().filter(message -> !message.getOptions().getMapEntry()).forEach(message -> read.stream()
                .filter(other -> other.getName().equals(message.getName())).findFirst().ifPresentOrElse(
                        other -> compare(message, other), () -> add("MESSAGE_REMOVED", message.getFullName())));
    }

    private void compare(Descriptor written, Descriptor read) {
        if (!compared.add(written.getFullName())) {
            return;
        }
        for (FieldDescriptor field : written.getFields()) {
            FieldDescriptor other = read.findFieldByNumber(field.getNumber());
            if (other != null) {
                compare(field, other);
            } else if (field.isRequired()) {
                add("REQUIRED_FIELD_REMOVED", field.getFullName());
            } else if (field.getRealContainingOneof() != null) {
                add("ONEOF_FIELD_REMOVED", field.getFullName());
            }
        }
        for (FieldDescriptor field : read.getFields()) {
            FieldDescriptor earlier = written.findFieldByNumber(field.getNumber());
            if (field.isRequired() && (earlier == null || !earlier.isRequired())) {
                add("REQUIRED_FIELD_ADDED", field.getFullName());
            }
        }
        read.getRealOneofs().forEach(oneof -> checkExclusive(written, oneof));
        compare(written.getNestedTypes(), read.getNestedTypes());
    }

    private void compare(FieldDescriptor written, FieldDescriptor read) {
        if (!encodingOf(written).equals(encodingOf(read))) {
            add("FIELD_TYPE_CHANGED", read.getFullName() + ", from " + ProtobufPrinter.typeOf(written) + " to "
                    + ProtobufPrinter.typeOf(read));
        } else if (written.isRepeated() != read.isRepeated() && (written.isPackable() || read.isPackable())) {
            add("FIELD_NUMERIC_LABEL_CHANGED", read.getFullName());
        } else if (written.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            compare(written.getMessageType(), read.getMessageType());
        }
    }

    /** A reader keeps only one field of a oneof, so the writer must not be able to set two of them. */
    private void checkExclusive(Descriptor written, OneofDescriptor oneof) {
        Set<String> alternatives = new HashSet<>();
        for (FieldDescriptor field : oneof.getFields()) {
            FieldDescriptor earlier = written.findFieldByNumber(field.getNumber());
            if (earlier != null) {
                OneofDescriptor group = earlier.getRealContainingOneof();
                alternatives.add(group == null ? earlier.getName() : group.getName());
            }
        }
        if (alternatives.size() > 1) {
            add("MULTIPLE_FIELDS_MOVED_TO_ONEOF", oneof.getFullName());
        }
    }

    /** Returns equal names for types that can replace each other. */
    private static String encodingOf(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, UINT32, INT64, UINT64, BOOL, ENUM -> "varint";
            case SINT32, SINT64 -> "zigzag";
            case FIXED32, SFIXED32 -> "fixed32";
            case FIXED64, SFIXED64 -> "fixed64";
            case STRING, BYTES -> "bytes";
            case FLOAT, DOUBLE, MESSAGE, GROUP -> field.isMapField() ? "map" : ProtobufPrinter.typeOf(field);
        };
    }

    private void add(String change, String where) {
        problems.add(change + " at " + where);
    }
}
