package dev.seedlog.replica.fetch;

import java.util.List;

/**
 * Asks another shard to read its partitions for a Fetch request. Carries the changes to that shard's part of the fetch
 * session ({@link SessionPart}) since the previous request.
 *
 * @param sessionId {@link FetchSession#NOT_KEPT} if the shard should keep no state after this fetch
 * @param isIncremental whether the response omits unchanged partitions
 * @param changed the partitions that have since appeared in a client request or response
 * @param assumesIdle whether the sender already assumes that all partitions are idle, and needs no confirmation
 */
public record ShardFetchRequest(int sessionId, boolean isIncremental, List<SessionPartition.Position> changed,
        List<FetchTarget> forgotten, FetchReader reader, FetchLimits limits, FetchOrder order, boolean assumesIdle) {
}
