package dev.seedlog.registry;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Converts the text of a {@code .proto} file to a file descriptor, using Wire's parser. The descriptor omits services,
 * extensions and most options. Its type names are not resolved yet.
 */
final class ProtobufParser {

    private static final String MAP = "map<";
    private static final Set<String> SCALARS = Set.of("double", "float", "int32", "int64", "uint32", "uint64", "sint32",
            "sint64", "fixed32", "fixed64", "sfixed32", "sfixed64", "bool", "string", "bytes");

    private final boolean isProto3;

    private ProtobufParser(boolean isProto3) {
        this.isProto3 = isProto3;
    }

    static FileDescriptorProto parse(String text) {
        ProtoFileElement source = ProtoParser.Companion.parse(Location.get("schema"), text);
        ProtobufParser parser = new ProtobufParser(source.getSyntax() == Syntax.PROTO_3);
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName("default")
                .setSyntax(parser.isProto3 ? "proto3" : "proto2").addAllDependency(source.getImports());
        source.getPublicImports().forEach(name -> file.addPublicDependency(file.getDependencyCount())
                .addDependency(name));
        if (source.getPackageName() != null) {
            file.setPackage(source.getPackageName());
        }
        for (TypeElement type : source.getTypes()) {
            if (type instanceof MessageElement message) {
                file.addMessageType(parser.convert(message));
            } else {
                file.addEnumType(convert((EnumElement) type));
            }
        }
        return file.build();
    }

    private static EnumDescriptorProto convert(EnumElement source) {
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(source.getName());
        source.getConstants().forEach(each -> type.addValueBuilder().setName(each.getName()).setNumber(each.getTag()));
        if (source.getOptions().stream().anyMatch(option -> option.getName().equals("allow_alias"))) {
            type.getOptionsBuilder().setAllowAlias(true);
        }
        return type.build();
    }

    private DescriptorProto convert(MessageElement source) {
        if (!source.getGroups().isEmpty()) {
            throw new IllegalArgumentException("message " + source.getName() + " has a group, which is not supported");
        }
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(source.getName());
        for (TypeElement type : source.getNestedTypes()) {
            if (type instanceof MessageElement nested) {
                message.addNestedType(convert(nested));
            } else {
                message.addEnumType(convert((EnumElement) type));
            }
        }
        for (OneOfElement oneof : source.getOneOfs()) {
            addOneof(message, oneof.getName(), oneof.getFields().stream().map(ProtobufParser::convert).toList());
        }
        for (FieldElement field : source.getFields()) {
            if (field.getType().startsWith(MAP)) {
                addMap(message, field);
            } else if (isProto3 && field.getLabel() == Field.Label.OPTIONAL) {
                addOneof(message, "_" + field.getName(), List.of(convert(field).setProto3Optional(true)));
            } else {
                message.addField(convert(field));
            }
        }
        return message.build();
    }

    private static void addOneof(DescriptorProto.Builder message, String name,
            List<FieldDescriptorProto.Builder> fields) {
        fields.forEach(field -> message.addField(field.setOneofIndex(message.getOneofDeclCount())));
        message.addOneofDeclBuilder().setName(name);
    }

    /** A map is a repeated message with a key and a value. */
    private static void addMap(DescriptorProto.Builder message, FieldElement source) {
        String[] types = source.getType().substring(MAP.length(), source.getType().length() - 1).split(",", 2);
        StringBuilder entryName = new StringBuilder();
        for (String word : source.getName().split("_", -1)) {
            entryName.append(word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1));
        }
        DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName(entryName + "Entry")
                .addField(field("key", 1, types[0].strip())).addField(field("value", 2, types[1].strip()));
        entry.getOptionsBuilder().setMapEntry(true);
        message.addField(field(source.getName(), source.getTag(), entry.getName()).setLabel(Label.LABEL_REPEATED));
    }

    private static FieldDescriptorProto.Builder convert(FieldElement source) {
        FieldDescriptorProto.Builder field = field(source.getName(), source.getTag(), source.getType());
        if (source.getLabel() == Field.Label.REPEATED) {
            field.setLabel(Label.LABEL_REPEATED);
        } else if (source.getLabel() == Field.Label.REQUIRED) {
            field.setLabel(Label.LABEL_REQUIRED);
        }
        if (source.getDefaultValue() != null) {
            field.setDefaultValue(source.getDefaultValue());
        }
        if (source.getJsonName() != null) {
            field.setJsonName(source.getJsonName());
        }
        return field;
    }

    private static FieldDescriptorProto.Builder field(String name, int number, String type) {
        FieldDescriptorProto.Builder field =
                FieldDescriptorProto.newBuilder().setName(name).setNumber(number).setLabel(Label.LABEL_OPTIONAL);
        return SCALARS.contains(type) ? field.setType(Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }
}
