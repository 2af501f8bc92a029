package dev.seedlog.env.store;

/**
 * The precondition for a conditional write to the object store: the state that the object must be in for the write to
 * succeed.
 *
 * @param version the expected version, for {@link Kind#IF_VERSION}; otherwise empty
 */
public record PutCondition(Kind kind, String version) {
    /** The kinds of conditions. */
    public enum Kind {
        NONE,
        /** S3's {@code If-None-Match: *}. */
        IF_ABSENT,
        /** S3's {@code If-Match}. It fails for a missing object too. */
        IF_VERSION
    }

    public static final PutCondition NONE = new PutCondition(Kind.NONE, "");
    public static final PutCondition IF_ABSENT = new PutCondition(Kind.IF_ABSENT, "");

    /** The object must have the version that a put or a get has returned. */
    public static PutCondition ifVersion(String version) {
        return new PutCondition(Kind.IF_VERSION, version);
    }
}
