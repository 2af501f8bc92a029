package dev.seedlog.metadata;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Where a configuration value comes from, with the id used in DescribeConfigs responses (KIP-226). */
public enum ConfigSource {
    /** The topic's own configuration. */
    TOPIC(1, "topic"),
    /** The dynamic configuration of this broker. */
    DYNAMIC_BROKER(2, "broker"),
    /** The dynamic default of all brokers. */
    DYNAMIC_DEFAULT_BROKER(3, "cluster"),
    /** The node's properties. */
    STATIC_BROKER(4, "static"),
    /** The default. */
    DEFAULT(5, "default"),
    /** The level of a logger, set while the node runs. */
    DYNAMIC_BROKER_LOGGER(6, "logger"),
    /** The client metrics subscription. */
    CLIENT_METRICS(7, "subscription"),
    /** The group's own configuration. */
    GROUP(8, "group");

    private final byte id;
    private final String label;

    ConfigSource(int id, String label) {
        this.id = (byte) id;
        this.label = label;
    }

    /** The source with this number; null if there is none. */
    public static @Nullable ConfigSource forId(byte id) {
        return Arrays.stream(values()).filter(source -> source.id == id).findFirst().orElse(null);
    }

    /** The number in responses. */
    public byte id() {
        return id;
    }

    /** The source in one word, for people. */
    @Override
    public String toString() {
        return label;
    }
}
