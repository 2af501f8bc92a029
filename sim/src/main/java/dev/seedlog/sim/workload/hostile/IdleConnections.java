package dev.seedlog.sim.workload.hostile;

/** Opens more connections than the listener of users admits, and sends nothing. Users must still be able to log in. */
public final class IdleConnections implements HostileAction {

    /** The limit of the listener. The users who log in need fewer. */
    public static final int MAX_CONNECTIONS = 64;

    @Override
    public void start(HostileClient client) {
        for (int i = 0; i <= MAX_CONNECTIONS; i++) {
            client.connectWithoutLogin();
        }
    }
}
