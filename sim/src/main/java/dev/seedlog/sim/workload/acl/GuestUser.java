package dev.seedlog.sim.workload.acl;

/** The user whose permissions {@code GuestProgram} changes. Brokers with an authorizer know its password. */
public final class GuestUser {

    /** The name of the user, and of its topic and client. */
    public static final String NAME = "guest";

    /** The password. */
    public static final String PASSWORD = "secret";

    /** The port of the listener where it logs in. */
    public static final int PORT = 9096;

    private GuestUser() {
    }
}
