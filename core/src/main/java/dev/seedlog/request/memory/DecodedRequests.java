package dev.seedlog.request.memory;

import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks the memory of each user's large, unanswered requests. A request can grow twentyfold when it is decoded, so a
 * user's next large request should wait for earlier requests to finish while memory is low.
 *
 * <p>Waiting only helps if those requests do finish. JoinGroup requests, for example, wait for each other. If none of a
 * user's requests has finished for some time, the remaining requests start, even if that leads to evictions.
 */
final class DecodedRequests {
    private final Timers timers;
    private final Map<String, Usage> users = new LinkedHashMap<>();

    /** The requests of one user. */
    private final class Usage {
        /** Restarts whenever a request finishes. */
        private final Timer progress = timers.create("stalled requests", () -> {});
        private long bytes;
    }

    DecodedRequests(Timers timers) {
        this.timers = timers;
    }

    /** Counts a request that has started, or with a negative size, a request that has finished. */
    void add(String user, long bytes) {
        Usage usage = users.computeIfAbsent(user, any -> new Usage());
        if (bytes < 0 || usage.bytes == 0) {
            usage.progress.startIn(MemoryBudget.STALLED_REQUEST_NANOS);
        }
        usage.bytes += bytes;
        if (usage.bytes == 0) {
            usage.progress.stop();
            users.remove(user);
        }
    }

    boolean mayStartAnother(String user, long allowedBytes) {
        Usage usage = users.get(user);
        return usage == null || usage.bytes <= allowedBytes || !usage.progress.armed();
    }
}
