package dev.seedlog.generator;

/**
 * Generates the error-related methods of a response class, which report error codes to the metrics and create a
 * response that contains only an error.
 */
final class ErrorEmitter {

    private static final String ERROR_CODE = "errorCode";

    private final Emission emission;
    private final StructDefinition struct;
    private final JavaText text;

    ErrorEmitter(Emission emission, StructDefinition struct) {
        this.emission = emission;
        this.struct = struct;
        this.text = emission.text;
    }

    void emit() {
        if (emission.message.kind() != MessageKind.RESPONSE || !hasErrors(struct)) {
            return;
        }
        text.use(Emission.WIRE + "ErrorCounter");
        text.blank();
        text.line("@Override");
        text.line("public void countErrors(ErrorCounter counter) {");
        struct.fields().forEach(this::emitField);
        text.line("}");
        if (emission.isRoot(struct) && struct.fields().stream().anyMatch(ErrorEmitter::isErrorCode)) {
            emitFactory();
        }
    }

    private void emitFactory() {
        text.use(Emission.WIRE + "ErrorCode");
        text.blank();
        text.line("/** A response with this top-level error, and defaults in all other fields. */");
        text.line("public static " + struct.name() + " ofError(ErrorCode error) {");
        text.line("return builder().errorCode(error.code()).build();");
        text.line("}");
    }

    private void emitField(FieldDefinition field) {
        String value = Emission.own(field);
        if (isCounted(field)) {
            text.line("counter.count(" + value + ");");
        } else if (leadsToErrors(field)) {
            text.line("if (" + value + " != null) {");
            if (field.type().array()) {
                text.line("for (int i = 0; i < " + value + ".size(); i++) {");
                text.line(value + ".get(i).countErrors(counter);");
                text.line("}");
            } else {
                text.line(value + ".countErrors(counter);");
            }
            text.line("}");
        }
    }

    private boolean hasErrors(StructDefinition candidate) {
        return candidate.fields().stream().anyMatch(field -> isCounted(field) || leadsToErrors(field));
    }

    private static boolean isErrorCode(FieldDefinition field) {
        return field.javaName().equals(ERROR_CODE) && field.type().isSingle(Primitive.INT16);
    }

    /** AddPartitionsToTxn has another name for the errors of its partitions. */
    private static boolean isCounted(FieldDefinition field) {
        return isErrorCode(field) || field.javaName().equals("partitionErrorCode");
    }

    private boolean leadsToErrors(FieldDefinition field) {
        return field.type().struct() != null && hasErrors(emission.message.struct(field.type().struct()));
    }
}
