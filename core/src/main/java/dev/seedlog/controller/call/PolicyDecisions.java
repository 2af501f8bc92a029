package dev.seedlog.controller.call;

import dev.seedlog.env.plugin.PolicyPlugin;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.ConfigResource;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the policy plugins have decided about the changes in one request. Request handlers look up each change here. A
 * change without a decision is recorded as undecided, and {@link PolicyCall} then discards the handler's result.
 */
public final class PolicyDecisions {

    private final Map<ConfigResource, Entry> creations = new TreeMap<>();
    private final Map<ConfigResource, Entry> updates = new TreeMap<>();
    private final ArrayDeque<Entry> undecided = new ArrayDeque<>();

    /** One change, and the policy's decision about exactly that change. */
    public static final class Entry {
        private final PolicyPlugin.Change change;
        private @Nullable Rejection rejection;

        private Entry(PolicyPlugin.Change change) {
            this.change = change;
        }

        public PolicyPlugin.Change change() {
            return change;
        }

        /** Records that the change is not allowed. */
        public void reject(Rejection why) {
            rejection = why;
        }
    }

    /** Why {@code create.topic.policy.class.name} rejected a topic; null if it is allowed or undecided. */
    public @Nullable Rejection check(PolicyPlugin.TopicCreation topic) {
        return check(creations, ConfigResource.topic(topic.name()), topic);
    }

    /** Why {@code alter.config.policy.class.name} rejected new values; null if they are allowed or undecided. */
    public @Nullable Rejection check(ConfigResource resource, Map<String, String> values) {
        return check(updates, resource,
                new PolicyPlugin.ConfigUpdate(resource.type(), resource.name(), values));
    }

    private @Nullable Rejection check(Map<ConfigResource, Entry> known, ConfigResource resource,
            PolicyPlugin.Change change) {
        Entry entry = known.get(resource);
        // The same request can mean a different change later, for example if it appends to a list.
        if (entry == null || !entry.change.equals(change)) {
            entry = new Entry(change);
            known.put(resource, entry);
            undecided.add(entry);
        }
        return entry.rejection;
    }

    public boolean hasUndecided() {
        return !undecided.isEmpty();
    }

    /**
     * Removes the next undecided change, which counts as allowed unless the caller rejects it; null if none is left.
     */
    public @Nullable Entry pollUndecided() {
        return undecided.poll();
    }
}
