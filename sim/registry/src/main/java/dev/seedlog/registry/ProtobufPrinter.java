package dev.seedlog.registry;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.TextFormat;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Prints the messages and enums of a file descriptor as the text of a {@code .proto} file. Messages keep their order,
 * because a record names its message by position. Fields are sorted by number.
 */
final class ProtobufPrinter {

    private final StringBuilder text = new StringBuilder();
    private final boolean isProto3;
    private int depth;

    private ProtobufPrinter(boolean isProto3) {
        this.isProto3 = isProto3;
    }

    static String print(FileDescriptor file) {
        ProtobufPrinter printer = new ProtobufPrinter(file.toProto().getSyntax().equals("proto3"));
        printer.line("syntax = \"" + (printer.isProto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            printer.line("package " + file.getPackage() + ";");
        }
        List<String> imports = file.toProto().getDependencyList();
        for (String name : imports.stream().sorted().toList()) {
            boolean isPublic = file.toProto().getPublicDependencyList().contains(imports.indexOf(name));
            printer.line("import " + (isPublic ? "public \"" : "\"") + name + "\";");
        }
        file.getMessageTypes().forEach(printer::print);
        file.getEnumTypes().forEach(printer::print);
        return printer.text.toString();
    }

    /** The name of a scalar type, or the full name of a message or enum with a leading dot. */
    static String typeOf(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private void print(EnumDescriptor type) {
        block("enum " + type.getName(), () -> {
            if (type.getOptions().getAllowAlias()) {
                line("option allow_alias = true;");
            }
            type.getValues().forEach(value -> line(value.getName() + " = " + value.getNumber() + ";"));
        });
    }

    private void print(Descriptor message) {
        block("message " + message.getName(), () -> {
            printFields(message.getFields().stream().filter(field -> field.getRealContainingOneof() == null).toList());
            for (OneofDescriptor oneof : message.getRealOneofs()) {
                block("oneof " + oneof.getName(), () -> printFields(oneof.getFields()));
            }
            message.getNestedTypes().stream().filter(nested -> !nested.getOptions().getMapEntry()).forEach(this::print);
            message.getEnumTypes().forEach(this::print);
        });
    }

    private void printFields(List<FieldDescriptor> fields) {
        fields.stream().sorted(Comparator.comparingInt(FieldDescriptor::getNumber)).forEach(field -> line(
                labelAndTypeOf(field) + " " + field.getName() + " = " + field.getNumber() + defaultOf(field) + ";"));
    }

    private String labelAndTypeOf(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map<" + typeOf(field.getMessageType().findFieldByNumber(1)) + ", "
                    + typeOf(field.getMessageType().findFieldByNumber(2)) + ">";
        } else if (field.isRepeated() || field.isRequired()) {
            return (field.isRepeated() ? "repeated " : "required ") + typeOf(field);
        }
        boolean isOptional = isProto3 ? field.toProto().getProto3Optional() : field.getContainingOneof() == null;
        return (isOptional ? "optional " : "") + typeOf(field);
    }

    private static String defaultOf(FieldDescriptor field) {
        String value = field.toProto().getDefaultValue();
        return !field.hasDefaultValue() ? "" : " [default = " + switch (field.getJavaType()) {
            case STRING -> '"' + TextFormat.escapeDoubleQuotesAndBackslashes(value) + '"';
            case BYTE_STRING -> '"' + value + '"';
            default -> value;
        } + "]";
    }

    private void block(String header, Runnable body) {
        line(header + " {");
        depth++;
        body.run();
        depth--;
        line("}");
    }

    private void line(String content) {
        text.append("  ".repeat(depth)).append(content).append('\n');
    }
}
