package dev.seedlog.sim.workload.hostile;

/**
 * Opens more connections than the authenticated listener allows, and sends nothing on them. Other users must still be
 * able to authenticate.
 */
public final class IdleConnections implements HostileAction {

    /** The listener's connection limit. Users that authenticate need fewer connections than this. */
    public static final int MAX_CONNECTIONS = 64;

    @Override
    public void start(HostileClient client) {
        for (int i = 0; i <= MAX_CONNECTIONS; i++) {
            client.connectWithoutAuthentication();
        }
    }
}
