package dev.seedlog.metadata.security;

/**
 * The resource pattern of an ACL: a single named resource, all resources with a name prefix, or all resources of a
 * type.
 *
 * @param type the code of the resource type, such as 2 for topics
 * @param pattern {@link #LITERAL} or {@link #PREFIXED}
 * @param name the name or prefix; {@link #WILDCARD} as a literal name means all
 */
public record AclResource(byte type, byte pattern, String name) implements Comparable<AclResource> {

    /** The code for the one resource with that name. */
    public static final byte LITERAL = 3;
    /** The code for all resources whose names start like that. */
    public static final byte PREFIXED = 4;
    /** The name of all resources. */
    public static final String WILDCARD = "*";
    /** The name of the only resource with the type of clusters. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    @Override
    public int compareTo(AclResource that) {
        if (type != that.type) {
            return Byte.compare(type, that.type);
        }
        return pattern != that.pattern ? Byte.compare(pattern, that.pattern) : name.compareTo(that.name);
    }
}
