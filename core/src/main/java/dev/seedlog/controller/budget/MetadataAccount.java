package dev.seedlog.controller.budget;

/**
 * A category of metadata with its own size limit. Separate limits stop users who create topics or delegation tokens
 * from exhausting the capacity that administrators need, for example to add an ACL that blocks those users.
 *
 * @param kind the kind, which determines the limit
 * @param name the delegation token owner or the broker id; empty if the kind has a single account
 */
public record MetadataAccount(Kind kind, String name) implements Comparable<MetadataAccount> {
    static final MetadataAccount TOPICS = new MetadataAccount(Kind.TOPICS, "");
    static final MetadataAccount ADMIN = new MetadataAccount(Kind.ADMIN, "");
    static final MetadataAccount TOKENS = new MetadataAccount(Kind.TOKENS, "");

    /** The kinds of accounts. */
    enum Kind {
        /** The bytes of topics, partitions, and the configurations of topics and groups. */
        TOPICS,
        /**
         * The size in bytes of metadata that requires a cluster permission: ACLs, quotas, credentials, and all other
         * configurations.
         */
        ADMIN,
        /** The bytes of all delegation tokens. Their creation needs no ACL. */
        TOKENS,
        /** The bytes of the delegation tokens of one owner. */
        OWNER_TOKENS,
        /** The number of replicas on one broker. */
        REPLICAS
    }

    public static MetadataAccount replicasOf(int broker) {
        return new MetadataAccount(Kind.REPLICAS, Integer.toString(broker));
    }

    @Override
    public int compareTo(MetadataAccount that) {
        return kind != that.kind ? kind.compareTo(that.kind) : name.compareTo(that.name);
    }
}
