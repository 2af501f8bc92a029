package dev.seedlog.generator;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Generates {@code topicAccessors()} for requests and responses with exactly one list of topics. The generator
 * recognizes a topic as a structure with a topic name and exactly one list of partitions. The accessors are needed
 * because Kafka's definitions name these fields differently from API to API.
 */
final class TopicAccessorEmitter {

    private static final Set<String> TOPIC_NAMES = Set.of("name", "topic", "topicName");
    private static final Set<String> PARTITION_INDEXES = Set.of("index", "partition", "partitionIndex");

    private final MessageDefinition message;
    private final JavaText text;

    TopicAccessorEmitter(Emission emission) {
        this.message = emission.message;
        this.text = emission.text;
    }

    void emit() {
        // A null list stands for all topics, which these accessors cannot express.
        only(message.root(), this::isTopicList).filter(topics -> topics.nullable().isEmpty()).ifPresent(topics -> {
            FieldDefinition partitions = partitionsOf(element(topics)).orElseThrow();
            if (message.kind() == MessageKind.REQUEST) {
                indexOf(partitions).ifPresent(index -> emitForRequest(topics, partitions, index));
            } else if (message.kind() == MessageKind.RESPONSE) {
                emitForResponse(topics, partitions);
            }
        });
    }

    private void emitForRequest(FieldDefinition topics, FieldDefinition partitions, String index) {
        StructDefinition topic = element(topics);
        begin("RequestTopics", topics, partitions);
        method(message.name() + " withTopics(" + message.name() + " message, List<" + topic.name() + "> topics)",
                "message.toBuilder()." + topics.javaName() + "(topics).build()");
        method("String name(" + topic.name() + " topic)", "topic." + nameOf(topic).orElseThrow().javaName() + "()");
        if (only(topic, field -> field.javaName().equals("topicId")).isPresent()) {
            method("Uuid id(" + topic.name() + " topic)", "topic.topicId()");
        }
        method("int index(" + typeOf(partitions) + " partition)", index);
        end();
    }

    private void emitForResponse(FieldDefinition topics, FieldDefinition partitions) {
        begin("ResponseTopics", topics, partitions);
        method(message.name() + " response(List<" + typeOf(topics) + "> topics)",
                "builder()." + topics.javaName() + "(topics).build()");
        end();
    }

    /** Opens the implementation, and writes the methods that requests and responses have in common. */
    private void begin(String accessors, FieldDefinition topics, FieldDefinition partitions) {
        String topic = typeOf(topics);
        String partition = typeOf(partitions);
        text.use(Emission.WIRE + accessors);
        text.blank();
        text.line("/** Accesses the topics and partitions of messages of this type. */");
        text.line("public static " + accessors + "<" + message.name() + ", " + topic + ", " + partition
                + "> topicAccessors() {");
        text.line("return new " + accessors + "<>() {");
        method("List<" + topic + "> topics(" + message.name() + " message)", "message." + topics.javaName() + "()");
        method("List<" + partition + "> partitions(" + topic + " topic)", "topic." + partitions.javaName() + "()");
        method(topic + " withPartitions(" + topic + " topic, List<" + partition + "> partitions)",
                "topic.toBuilder()." + partitions.javaName() + "(partitions).build()");
    }

    private void method(String signature, String result) {
        text.line("@Override");
        text.line("public " + signature + " { return " + result + "; }");
    }

    private void end() {
        text.line("};");
        text.line("}");
    }

    private boolean isTopicList(FieldDefinition field) {
        return field.type().isStructArray() && nameOf(element(field)).isPresent()
                && partitionsOf(element(field)).isPresent();
    }

    private static Optional<FieldDefinition> nameOf(StructDefinition topic) {
        return only(topic, field -> field.type().isSingle(Primitive.STRING) && TOPIC_NAMES.contains(field.javaName()));
    }

    private static Optional<FieldDefinition> partitionsOf(StructDefinition topic) {
        return only(topic, field -> field.javaName().startsWith("partition")
                && (field.type().isStructArray() || field.type().isIntList()));
    }

    /** The expression for the index of an element called {@code partition}. */
    private Optional<String> indexOf(FieldDefinition partitions) {
        if (partitions.type().isIntList()) {
            return Optional.of("partition");
        }
        return only(element(partitions),
                field -> field.type().isSingle(Primitive.INT32) && PARTITION_INDEXES.contains(field.javaName()))
                .map(field -> "partition." + field.javaName() + "()");
    }

    private StructDefinition element(FieldDefinition list) {
        return message.struct(list.type().requireStruct());
    }

    private static String typeOf(FieldDefinition list) {
        return list.type().isIntList() ? "Integer" : list.type().requireStruct();
    }

    /** The field that matches; empty if none or several do. */
    private static Optional<FieldDefinition> only(StructDefinition struct, Predicate<FieldDefinition> condition) {
        List<FieldDefinition> found = struct.fields().stream().filter(condition).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
