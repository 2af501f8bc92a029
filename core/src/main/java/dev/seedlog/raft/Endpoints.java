package dev.seedlog.raft;

import dev.seedlog.base.HostPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica's addresses, by listener name. The Raft state machine only stores the addresses; its I/O driver connects to
 * the address that matches its controller listener.
 */
public record Endpoints(List<Endpoint> all) {

    /** Unknown addresses. */
    public static final Endpoints NONE = new Endpoints(List.of());

    /** A listener of a replica. */
    public record Endpoint(String listener, HostPort address) {
    }

    /** Copies the list. */
    public Endpoints {
        all = List.copyOf(all);
    }

    /** A single listener. */
    public static Endpoints of(String listener, HostPort address) {
        return new Endpoints(List.of(new Endpoint(listener, address)));
    }

    /** Returns the named listener's address, falling back to the first address; null if there are no addresses. */
    public @Nullable HostPort addressOf(String listener) {
        for (Endpoint endpoint : all) {
            if (endpoint.listener().equals(listener)) {
                return endpoint.address();
            }
        }
        return all.isEmpty() ? null : all.get(0).address();
    }

    /** Whether there is no address. */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** The number of listeners. */
    public int size() {
        return all.size();
    }
}
