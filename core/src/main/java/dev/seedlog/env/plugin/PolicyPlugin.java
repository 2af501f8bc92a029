package dev.seedlog.env.plugin;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A topic creation policy (KIP-108) or a configuration change policy (KIP-133). */
public interface PolicyPlugin extends Plugin {

    /** An immutable description of the change that a client has requested. */
    sealed interface Change {
    }

    /**
     * A topic to create. Either the partition count and replication factor are null, or the assignments are.
     *
     * @param name the topic name
     * @param partitions the partition count, after applying the default
     * @param replicationFactor the replication factor, after applying the default
     * @param assignments the manually assigned broker ids of each partition
     * @param configs the topic's own configuration
     */
    record TopicCreation(String name, @Nullable Integer partitions, @Nullable Short replicationFactor,
            @Nullable Map<Integer, List<Integer>> assignments, Map<String, String> configs) implements Change {
    }

    /**
     * A configuration change for one resource.
     *
     * @param resourceType the resource type's code in the Kafka protocol
     * @param resourceName the resource name
     * @param configs the new values; null deletes a value
     */
    record ConfigUpdate(byte resourceType, String resourceName, Map<String, String> configs) implements Change {
    }

    /**
     * A policy's decision.
     *
     * @param errorCode 0 if the change is allowed, and otherwise the Kafka error code for the client
     * @param message the policy's explanation for the client
     */
    record Outcome(short errorCode, @Nullable String message) {
        public static final Outcome ALLOWED = new Outcome((short) 0, null);
    }

    /** Decides whether a change is allowed. The type of the change matches the kind of policy. */
    Outcome validate(Change change) throws PluginException;
}
