package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A Protobuf schema. Clients send either the text of a {@code .proto} file or a serialized file descriptor in Base64,
 * and can read both forms.
 */
record ProtobufSchema(String text, FileDescriptor file) implements ParsedSchema {

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");
    private static final List<FileDescriptor> WELL_KNOWN = List.of(AnyProto.getDescriptor(), ApiProto.getDescriptor(),
            DescriptorProtos.getDescriptor(), DurationProto.getDescriptor(), EmptyProto.getDescriptor(),
            FieldMaskProto.getDescriptor(), SourceContextProto.getDescriptor(), StructProto.getDescriptor(),
            TimestampProto.getDescriptor(), TypeProto.getDescriptor(), WrappersProto.getDescriptor());

    static ProtobufSchema parse(String text, Map<String, ParsedSchema> imports) {
        try {
            if (!BASE64.matcher(text.strip()).matches()) {
                return new ProtobufSchema(text, link(ProtobufParser.parse(text), imports));
            }
            FileDescriptor file =
                    link(FileDescriptorProto.parseFrom(Base64.getDecoder().decode(text.strip())), imports);
            return new ProtobufSchema(ProtobufPrinter.print(file), file);
        } catch (InvalidProtocolBufferException | DescriptorValidationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static FileDescriptor link(FileDescriptorProto proto, Map<String, ParsedSchema> imports)
            throws DescriptorValidationException {
        checkNames(proto.getPackage(), proto.getMessageTypeList());
        if (Set.copyOf(imports.values()).size() < imports.size()
                || Set.copyOf(proto.getDependencyList()).size() < proto.getDependencyCount()) {
            throw new IllegalArgumentException("it imports the same schema twice");
        }
        List<FileDescriptor> dependencies = new ArrayList<>();
        boolean hasUnknownTypes = false;
        for (String name : proto.getDependencyList()) {
            FileDescriptor wellKnown =
                    WELL_KNOWN.stream().filter(each -> each.getName().equals(name)).findFirst().orElse(null);
            if (wellKnown != null) {
                dependencies.add(wellKnown);
            } else if (imports.containsKey(name)) {
                dependencies.add(((ProtobufSchema) imports.get(name)).named(name));
            } else if (name.startsWith("confluent/") || name.startsWith("google/type/")) {
                // Confluent's clients assume that the registry has these files, and do not register them.
                hasUnknownTypes = true;
            } else {
                throw new IllegalArgumentException("the import '" + name + "' is not among the schema's references");
            }
        }
        return FileDescriptor.buildFrom(proto, dependencies.toArray(FileDescriptor[]::new), hasUnknownTypes);
    }

    private static void checkNames(String scope, List<DescriptorProto> messages) {
        SchemaType.checkName(scope);
        messages.forEach(message -> checkNames(scope + "." + message.getName(), message.getNestedTypeList()));
    }

    /** This file under the name by which another file imports it. */
    private FileDescriptor named(String name) throws DescriptorValidationException {
        return name.equals(file.getName()) ? file
                : FileDescriptor.buildFrom(file.toProto().toBuilder().setName(name).build(),
                        file.getDependencies().toArray(FileDescriptor[]::new), true);
    }

    @Override
    public String serialized() {
        FileDescriptorProto.Builder resolved = file.toProto().toBuilder();
        file.getMessageTypes().forEach(message -> resolve(message, resolved.getMessageTypeBuilder(message.getIndex())));
        return Base64.getEncoder().encodeToString(resolved.build().toByteArray());
    }

    /** Sets the kind and the full name of each field's type, as protoc does. The text has only relative names. */
    private static void resolve(Descriptor message, DescriptorProto.Builder resolved) {
        for (FieldDescriptor field : message.getFields()) {
            if (field.toProto().hasTypeName()) {
                resolved.getFieldBuilder(field.getIndex()).setType(field.getType().toProto())
                        .setTypeName(ProtobufPrinter.typeOf(field));
            }
        }
        message.getNestedTypes().forEach(nested -> resolve(nested, resolved.getNestedTypeBuilder(nested.getIndex())));
    }

    /** Omits comments and options, so that a descriptor matches the text from which it was compiled. */
    @Override
    public String normalized() {
        return ProtobufPrinter.print(file);
    }

    @Override
    public JsonNode decode(byte[] data) throws IOException {
        return ProtobufValues.decode(file, data);
    }

    @Override
    public byte[] encode(JsonNode value) throws IOException {
        return ProtobufValues.encode(file, value);
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer) {
        return ProtobufChanges.incompatible(((ProtobufSchema) writer).file, file);
    }
}
