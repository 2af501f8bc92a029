package dev.seedlog.request;

/**
 * The identity of a client, as matched by ACLs.
 *
 * @param type {@code User}, unless a principal builder returns another type
 * @param name the name
 * @param hasDelegationToken whether the client authenticated with one of this user's delegation tokens
 */
public record Principal(String type, String name, boolean hasDelegationToken) {

    /** A client without authentication. */
    public static final Principal ANONYMOUS = new Principal("User", "ANONYMOUS");

    /** The identity of a client without a delegation token. */
    public Principal(String type, String name) {
        this(type, name, false);
    }

    /** Parses the form in ACLs, {@code User:alice}. */
    public static Principal parse(String text) {
        int colon = text.indexOf(':');
        return new Principal(text.substring(0, Math.max(0, colon)), text.substring(colon + 1));
    }

    /** The form in ACLs, {@code User:alice}. */
    public String inAcls() {
        return type + ":" + name;
    }

    /** Whether both principals are the same user, regardless of how they authenticated. */
    public boolean isSameUser(Principal other) {
        return name.equals(other.name) && type.equals(other.type);
    }

    /**
     * Whether the client may create, change and describe delegation tokens (KIP-48). That needs an identity, which must
     * not come from such a token: a stolen token could be extended forever. A token always authenticates a
     * {@code User}, so it would let a principal of another type impersonate the user of the same name.
     */
    public boolean mayHaveDelegationTokens() {
        return !hasDelegationToken && !equals(ANONYMOUS) && type.equals(ANONYMOUS.type);
    }
}
