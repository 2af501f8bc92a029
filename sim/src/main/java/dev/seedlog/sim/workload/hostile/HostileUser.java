package dev.seedlog.sim.workload.hostile;

/**
 * The user account for the hostile (deliberately misbehaving) client. Brokers that have an authorizer are configured
 * with this user's password.
 */
public final class HostileUser {

    /** The name of the user and of its client, and the prefix of the resources that it may use. */
    public static final String NAME = "hostile";

    /** A second user, who is granted READ and loses it again. */
    public static final String FORMER_READER = "former";

    /** The password of both. */
    public static final String PASSWORD = "known";

    private HostileUser() {
    }
}
