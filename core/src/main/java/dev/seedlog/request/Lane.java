package dev.seedlog.request;

import dev.seedlog.request.memory.RequestClass;
import java.util.Comparator;

/**
 * Identifies one queue of the {@link RequestScheduler}.
 *
 * @param user see {@link ClientInfo#user}
 * @param listenerName keeps a node that is still authenticating from waiting behind the clients of another listener;
 *     empty for a forwarded request
 */
public record Lane(String user, String listenerName, RequestClass requestClass) implements Comparable<Lane> {
    private static final Comparator<Lane> ORDER =
            Comparator.comparing(Lane::user).thenComparing(Lane::listenerName).thenComparing(Lane::requestClass);

    /** The lane for a user's requests that another event loop or node has already admitted. */
    public static Lane ofForwarded(String user) {
        return new Lane(user, "", RequestClass.SMALL_OTHER);
    }

    @Override
    public int compareTo(Lane other) {
        return ORDER.compare(this, other);
    }
}
