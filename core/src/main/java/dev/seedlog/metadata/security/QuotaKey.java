package dev.seedlog.metadata.security;

import org.jspecify.annotations.Nullable;

/** The client quota configuration keys, named as in Kafka. */
public enum QuotaKey {
    /** Produced bytes per second, of users and client ids. */
    PRODUCER_BYTE_RATE("producer_byte_rate", Long.MAX_VALUE, true),
    /** Fetched bytes per second, of users and client ids. */
    CONSUMER_BYTE_RATE("consumer_byte_rate", Long.MAX_VALUE, true),
    /** The time that requests take, in percent of one shard's time, of users and client ids. */
    REQUEST_PERCENTAGE("request_percentage", Double.MAX_VALUE, false),
    /** Created and deleted partitions per second, of users and client ids (KIP-599). */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", Double.MAX_VALUE, false),
    /** New connections per second, of IP addresses (KIP-612). */
    CONNECTION_CREATION_RATE("connection_creation_rate", Integer.MAX_VALUE, true);

    private final String text;
    private final double highest;
    private final boolean integral;

    QuotaKey(String text, double highest, boolean integral) {
        this.text = text;
        this.highest = highest;
        this.integral = integral;
    }

    /** The name in requests and records. */
    public String text() {
        return text;
    }

    /** The highest value. */
    public double highest() {
        return highest;
    }

    /** Whether fractions are rejected. */
    public boolean isIntegral() {
        return integral;
    }

    /** Whether the quota is for IP addresses, and not for users and client ids. */
    public boolean isOfAddresses() {
        return this == CONNECTION_CREATION_RATE;
    }

    /** The key of this name. */
    public static @Nullable QuotaKey find(String text) {
        for (QuotaKey key : values()) {
            if (key.text.equals(text)) {
                return key;
            }
        }
        return null;
    }
}
