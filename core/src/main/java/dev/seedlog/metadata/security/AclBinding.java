package dev.seedlog.metadata.security;

import java.util.Comparator;

/**
 * An ACL as clients see it, without the id that the controller gives it.
 *
 * @param principal a principal such as {@code User:alice}; {@code User:*} stands for all users
 * @param host the IP address of the client, an {@link AddressRange}, or {@link #ALL_HOSTS}
 * @param operation the code of an {@link AclOperation}, or {@link #ALL_OPERATIONS}
 * @param permission {@link #ALLOW} or {@link #DENY}
 */
public record AclBinding(AclResource resource, String principal, String host, byte operation,
        byte permission) implements Comparable<AclBinding> {

    /** The host of an ACL that applies to every client address. */
    public static final String ALL_HOSTS = "*";
    /** The operation of an ACL that applies to every operation. */
    public static final byte ALL_OPERATIONS = 2;
    /** The permission that denies, whatever other ACLs allow. */
    public static final byte DENY = 2;
    /** The permission that allows. */
    public static final byte ALLOW = 3;

    private static final Comparator<AclBinding> ORDER = Comparator.comparing(AclBinding::principal)
            .thenComparing(AclBinding::resource).thenComparing(AclBinding::host)
            .thenComparingInt(AclBinding::permission).thenComparingInt(AclBinding::operation);

    @Override
    public int compareTo(AclBinding that) {
        return ORDER.compare(this, that);
    }
}
