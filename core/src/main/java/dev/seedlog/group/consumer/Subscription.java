package dev.seedlog.group.consumer;

import dev.seedlog.group.modern.HeartbeatRules;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The topics that a member wants to read.
 *
 * @param topics sorted and distinct
 * @param regex a regular expression that matches additional topics; empty if there is none
 */
record Subscription(List<String> topics, String regex) implements Comparable<Subscription> {

    static final Subscription NONE = new Subscription(List.of(), "");

    static Subscription of(List<String> topics, @Nullable String regex) {
        return new Subscription(topics.stream().sorted().distinct().toList(), regex == null ? "" : regex);
    }

    /**
     * Checks the size of a client's list, before any work is spent on it.
     *
     * @throws RejectedException with Kafka's error for a record that is too large
     */
    static void requireAllowedSize(List<String> topics) {
        if (topics.size() > HeartbeatRules.MAX_SUBSCRIBED_TOPICS) {
            throw new RejectedException(ErrorCode.UNKNOWN_SERVER_ERROR, "The subscription names " + topics.size()
                    + " topics, and the limit is " + HeartbeatRules.MAX_SUBSCRIBED_TOPICS
                    + ". Subscribe by a regular expression instead.");
        }
    }

    boolean names(String topic) {
        return Collections.binarySearch(topics, topic) >= 0;
    }

    @Override
    public int compareTo(Subscription other) {
        int order = Integer.compare(topics.size(), other.topics.size());
        for (int i = 0; order == 0 && topics != other.topics && i < topics.size(); i++) {
            order = topics.get(i).compareTo(other.topics.get(i));
        }
        return order != 0 ? order : regex.compareTo(other.regex);
    }
}
