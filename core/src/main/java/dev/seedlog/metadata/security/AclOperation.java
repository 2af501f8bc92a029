package dev.seedlog.metadata.security;

import java.util.Arrays;

/** The operations that an ACL can allow or deny, with their Kafka protocol codes. */
public enum AclOperation {
    /** Fetch records, be a member of a group. */
    READ(3),
    /** Produce records. */
    WRITE(4),
    /** Create a topic. */
    CREATE(5),
    /** Delete a topic, its records, or a group. */
    DELETE(6),
    /** Change a topic or the cluster, except for configurations. */
    ALTER(7),
    /** Know that a resource exists, and its state. */
    DESCRIBE(8),
    /** Requests between the nodes of a cluster. */
    CLUSTER_ACTION(9),
    /** Read configurations. */
    DESCRIBE_CONFIGS(10),
    /** Change configurations. */
    ALTER_CONFIGS(11),
    /** Produce with an idempotent producer. */
    IDEMPOTENT_WRITE(12),
    /** Create delegation tokens for a user. */
    CREATE_TOKENS(13),
    /** Describe the delegation tokens of a user. */
    DESCRIBE_TOKENS(14),
    /** Use two-phase commit in transactions (KIP-939). */
    TWO_PHASE_COMMIT(15);

    private final int code;

    AclOperation(int code) {
        this.code = code;
    }

    /** The name of a code in an ACL, which may also be that of all operations. */
    public static String nameOf(byte code) {
        return Arrays.stream(values()).filter(each -> each.code == code).findFirst().map(Enum::name).orElse("ALL");
    }

    /** The number by which requests and responses name it. */
    public int code() {
        return code;
    }

    /** Its bit in a set of operations. */
    public int bit() {
        return 1 << code;
    }
}
