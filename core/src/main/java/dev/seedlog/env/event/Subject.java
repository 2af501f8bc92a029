package dev.seedlog.env.event;

import dev.seedlog.base.TopicPartition;
import java.util.Locale;

/**
 * Identifies the entity, such as a partition or a group, that an event concerns. The simulator also uses subjects in
 * the violations that it reports.
 *
 * @param kind the type of entity
 * @param name the entity's name, such as {@code orders-0}; empty for all entities of that type
 */
public record Subject(Kind kind, String name) implements Comparable<Subject> {

    /** The kinds of subjects. */
    public enum Kind {
        GROUP, TRANSACTIONAL_ID, PARTITION, TOPIC, ACLS, CREDENTIALS, QUOTAS, NODE, PRODUCER, API;

        /** The name in reports, such as {@code transactional id}. */
        public String word() {
            return switch (this) {
                case ACLS -> "ACLs";
                case PRODUCER -> "producer id";
                default -> name().toLowerCase(Locale.ROOT).replace('_', ' ');
            };
        }
    }

    /** The node that reports the event. */
    public static final Subject THIS_NODE = node("");
    public static final Subject METADATA_LOG = partition("__cluster_metadata-0");
    public static final Subject ACLS = new Subject(Kind.ACLS, "");
    /** All passwords and delegation tokens. */
    public static final Subject CREDENTIALS = new Subject(Kind.CREDENTIALS, "");
    public static final Subject QUOTAS = new Subject(Kind.QUOTAS, "");

    public static Subject of(TopicPartition partition) {
        return partition(partition.toString());
    }

    public static Subject partition(String name) {
        return new Subject(Kind.PARTITION, name);
    }

    public static Subject topic(String name) {
        return new Subject(Kind.TOPIC, name);
    }

    public static Subject group(String id) {
        return new Subject(Kind.GROUP, id);
    }

    public static Subject transaction(String transactionalId) {
        return new Subject(Kind.TRANSACTIONAL_ID, transactionalId);
    }

    /** A node or a client, by the name of its process. */
    public static Subject node(String name) {
        return new Subject(Kind.NODE, name);
    }

    /** One epoch of a producer id. */
    public static Subject producer(long id, short epoch) {
        return new Subject(Kind.PRODUCER, id + ", epoch " + epoch);
    }

    /** The requests of an API. */
    public static Subject api(Enum<?> api) {
        return new Subject(Kind.API, api.name());
    }

    @Override
    public int compareTo(Subject other) {
        return kind != other.kind ? kind.compareTo(other.kind) : name.compareTo(other.name);
    }

    /** The kind and the name, such as {@code partition orders-0}. */
    @Override
    public String toString() {
        return name.isEmpty() ? kind.word() : kind.word() + " " + name;
    }
}
