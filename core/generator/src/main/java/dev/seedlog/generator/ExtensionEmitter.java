package dev.seedlog.generator;

import static dev.seedlog.generator.Emission.quoted;

import dev.seedlog.generator.ExtensionDefinition.Part;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Generates the Java record for a Seedlog-specific tagged field, including methods that read the field from each
 * structure that can contain it.
 */
final class ExtensionEmitter {

    static final String PACKAGE = Emission.WIRE + "extension";

    private final ExtensionDefinition extension;
    private final JavaText text = new JavaText(PACKAGE);

    ExtensionEmitter(ExtensionDefinition extension) {
        this.extension = extension;
    }

    /** The text of the file. */
    String emit() {
        List.of(Emission.WIRE + "WireReader", Emission.WIRE + "WireWriter", Emission.BASE + "Uuid",
                Emission.BASE + "BufferSlice", Emission.WIRE + "IntList", "java.util.List", Emission.NULLABLE)
                .forEach(text::use);
        text.line("/** " + extension.about() + " */");
        text.line(head(extension.name(), extension.parts()) + " implements Extension {");
        text.line("/** The tag in each carrier. */");
        text.line("public static final int TAG = " + extension.tag() + ";");
        extension.carriers().forEach(carrier -> emitFinders(Emission.WIRE + carrier));
        text.blank();
        text.line("@Override");
        text.line("public int tag() { return TAG; }");
        emitCodec(extension.name(), extension.parts(), "@Override public ");
        for (Part part : extension.parts()) {
            if (part.type().isStructArray()) {
                text.blank();
                text.line("/** An element of {@code " + part.name() + "}. */");
                text.line(head(part.type().requireStruct(), part.entryParts()) + " {");
                emitCodec(part.type().requireStruct(), part.entryParts(), "");
                text.line("}");
            }
        }
        text.line("}");
        return text.file();
    }

    private static String head(String name, List<Part> parts) {
        return "public record " + name + list(parts, part -> part.type().javaType() + " " + part.name());
    }

    private static String list(List<Part> parts, Function<Part, String> each) {
        return parts.stream().map(each).collect(Collectors.joining(", ", "(", ")"));
    }

    private void emitFinders(String carrier) {
        text.blank();
        text.line("/** The field in a message; null if it is absent or malformed. */");
        text.line("public static @Nullable " + extension.name() + " in(" + carrier + " carrier) {");
        text.line("return ExtensionCodec.read(carrier, TAG, " + extension.name() + "::read);");
        text.line("}");
        text.blank();
        text.line("/** Whether a message has the tag, with any value. */");
        text.line("public static boolean isIn(" + carrier + " carrier) {");
        text.line("return ExtensionCodec.find(carrier, TAG) != null;");
        text.line("}");
    }

    private void emitCodec(String name, List<Part> parts, String writeModifiers) {
        text.blank();
        text.line("static " + name + " read(WireReader in) {");
        text.line("return new " + name + list(parts, this::reading) + ";");
        text.line("}");
        text.blank();
        text.line(writeModifiers + "void write(WireWriter out) {");
        parts.forEach(part -> text.line(writing(part) + ";"));
        text.line("}");
    }

    private String reading(Part part) {
        FieldType type = part.type();
        if (type.isStructArray()) {
            return "ExtensionCodec." + (isLast(part) ? "readEntries" : "readCountedEntries") + "(in, "
                    + type.requireStruct() + "::read)";
        }
        return isTail(part) ? "ExtensionCodec.read" + method(type) + "(in)"
                : "in.read" + method(type) + "(" + format(type) + quoted(part.name()) + ")";
    }

    private String writing(Part part) {
        FieldType type = part.type();
        if (type.isStructArray()) {
            return (isLast(part) ? "" : "out.writeInt32(" + part.name() + ".size()); ") + part.name()
                    + ".forEach(entry -> entry.write(out))";
        }
        boolean isChecked = type.array() || type.requirePrimitive().checkedWhenWritten();
        if (isTail(part)) {
            return "ExtensionCodec.write" + method(type) + "(out, " + part.name() + ")";
        }
        return "out.write" + method(type) + "(" + format(type) + part.name()
                + (isChecked ? ", " + quoted(part.name()) : "") + ")";
    }

    /** Whether these are the text or the bytes that end with the tagged field, and so need no length. */
    private boolean isTail(Part part) {
        return isLast(part) && !part.type().array() && part.type().requirePrimitive().hasLength();
    }

    private boolean isLast(Part part) {
        return extension.parts().getLast() == part;
    }

    private static String method(FieldType type) {
        return type.requirePrimitive().method + (type.array() ? "List" : "");
    }

    /** The arguments for a length, which is neither flexible nor nullable. */
    private static String format(FieldType type) {
        return type.canBeNull() ? "false, false, " : "";
    }
}
