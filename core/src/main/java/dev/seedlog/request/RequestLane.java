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
public record RequestLane(String user, String listenerName, RequestClass requestClass)
        implements Comparable<RequestLane> {
    private static final Comparator<RequestLane> ORDER =
            Comparator.comparing(RequestLane::user).thenComparing(RequestLane::listenerName)
                    .thenComparing(RequestLane::requestClass);

    /** The lane for a user's requests that another event loop or node has already admitted. */
    public static RequestLane ofForwarded(String user) {
        return new RequestLane(user, "", RequestClass.SMALL_OTHER);
    }

    @Override
    public int compareTo(RequestLane other) {
        return ORDER.compare(this, other);
    }
}
