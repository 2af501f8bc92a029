package dev.seedlog.sim.workload.hostile;

/** The user of the hostile client. Brokers with an authorizer know its password. */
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
