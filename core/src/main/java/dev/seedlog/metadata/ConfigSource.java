package dev.seedlog.metadata;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The source of a configuration's value, with its number in DescribeConfigs responses (KIP-226). */
public enum ConfigSource {
    /** The topic's own configuration. */
    TOPIC(1),
    /** The dynamic configuration of this broker. */
    DYNAMIC_BROKER(2),
    /** The dynamic default of all brokers. */
    DYNAMIC_DEFAULT_BROKER(3),
    /** The node's properties. */
    STATIC_BROKER(4),
    /** The default. */
    DEFAULT(5),
    /** The level of a logger, set while the node runs. */
    DYNAMIC_BROKER_LOGGER(6),
    /** The client metrics subscription. */
    CLIENT_METRICS(7),
    /** The group's own configuration. */
    GROUP(8);

    private final byte id;

    ConfigSource(int id) {
        this.id = (byte) id;
    }

    /** The source with this number; null if there is none. */
    public static @Nullable ConfigSource forId(byte id) {
        return Arrays.stream(values()).filter(source -> source.id == id).findFirst().orElse(null);
    }

    /** The number in responses. */
    public byte id() {
        return id;
    }
}
