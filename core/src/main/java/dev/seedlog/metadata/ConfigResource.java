package dev.seedlog.metadata;

/**
 * The resource, such as a topic or a broker, that a dynamic configuration applies to.
 *
 * @param type a resource type constant defined in this class; unknown types are preserved
 * @param name the resource's name; empty for the cluster-wide broker defaults
 */
public record ConfigResource(byte type, String name) implements Comparable<ConfigResource> {

    /** A topic. */
    public static final byte TOPIC = 2;
    /** A broker, or all of them. */
    public static final byte BROKER = 4;
    /** The log levels of a broker, which are not in the metadata. */
    public static final byte BROKER_LOGGER = 8;
    /** A client metrics subscription (KIP-714). */
    public static final byte CLIENT_METRICS = 16;
    /** A consumer, share or streams group. */
    public static final byte GROUP = 32;

    /** The default of all brokers. */
    public static final ConfigResource ALL_BROKERS = new ConfigResource(BROKER, "");

    public static ConfigResource topic(String name) {
        return new ConfigResource(TOPIC, name);
    }

    public static ConfigResource broker(int id) {
        return new ConfigResource(BROKER, Integer.toString(id));
    }

    public static ConfigResource group(String id) {
        return new ConfigResource(GROUP, id);
    }

    /** Whether this is a nonexistent broker, under which Seedlog stores its own entries instead of settings. */
    public boolean isPrivate() {
        return type == BROKER && name.startsWith("-");
    }

    public boolean isKnownType() {
        return type == TOPIC || type == BROKER || type == BROKER_LOGGER || type == CLIENT_METRICS || type == GROUP;
    }

    @Override
    public int compareTo(ConfigResource that) {
        return type != that.type ? Byte.compare(type, that.type) : name.compareTo(that.name);
    }
}
