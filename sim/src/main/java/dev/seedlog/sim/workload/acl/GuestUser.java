package dev.seedlog.sim.workload.acl;

/**
 * The ACL test user, whose permissions {@code GuestProgram} changes during a run. Brokers that have an authorizer are
 * configured with this user's password.
 */
public final class GuestUser {

    /** The name of the user, and of its topic and client. */
    public static final String NAME = "guest";

    /** The password. */
    public static final String PASSWORD = "secret";

    /** The port of the listener on which the user authenticates. */
    public static final int PORT = 9096;

    private GuestUser() {
    }
}
