package dev.seedlog.base.config;

/** The types of resource that can be configured. */
public enum ConfigScope {
    /** A broker or controller. */
    BROKER,
    /** A topic. Values that are not set come from the broker's synonym. */
    TOPIC,
    /** A group. Values that are not set come from the broker's synonym. */
    GROUP,
    /** A client metrics subscription (KIP-714). */
    CLIENT_METRICS
}
