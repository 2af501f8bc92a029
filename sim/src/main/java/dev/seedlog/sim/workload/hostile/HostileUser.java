package dev.seedlog.sim.workload.hostile;

/** The user of the hostile client. Brokers with an authorizer know its password. */
public final class HostileUser {

    /** The name of the user and of its client, and the prefix of the resources that it may use. */
    public static final String NAME = "hostile";

    /** The password. */
    public static final String PASSWORD = "known";

    private HostileUser() {
    }
}
