package dev.seedlog.metadata.security;

import dev.seedlog.wire.ErrorCode;
import java.util.Arrays;

/** The ACL resource types, each with its Kafka protocol code and the error returned when authorization fails. */
public enum ResourceType {
    /** A topic. */
    TOPIC(2, ErrorCode.TOPIC_AUTHORIZATION_FAILED),
    /** A group. */
    GROUP(3, ErrorCode.GROUP_AUTHORIZATION_FAILED),
    /** The cluster. */
    CLUSTER(4, ErrorCode.CLUSTER_AUTHORIZATION_FAILED),
    /** A transactional id. */
    TRANSACTIONAL_ID(5, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
    /** A delegation token. */
    DELEGATION_TOKEN(6, ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED),
    /** A user, for the delegation tokens of other users. */
    USER(7, ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED);

    private final byte code;
    private final ErrorCode denied;

    ResourceType(int code, ErrorCode denied) {
        this.code = (byte) code;
        this.denied = denied;
    }

    /** The name of a code in an ACL. */
    public static String nameOf(byte code) {
        return Arrays.stream(values()).filter(each -> each.code == code).findFirst().orElseThrow().name();
    }

    /** The number by which ACLs name it. */
    public byte code() {
        return code;
    }

    /** The error without permission. */
    public ErrorCode denied() {
        return denied;
    }
}
