package dev.seedlog.replica.fetch;

import java.util.List;

/**
 * A fetch for another shard, with the changes of that shard's {@link SessionPart} since the last one.
 *
 * @param sessionId {@link FetchSession#NOT_KEPT} if the part ends with this fetch
 * @param isIncremental whether the response leaves out the partitions without news
 * @param changed the partitions that a request has named or a response has contained
 */
public record ShardFetchRequest(int sessionId, boolean isIncremental, List<SessionPartition.Position> changed,
        List<FetchTarget> forgotten, FetchReader reader, FetchLimits limits, FetchOrder order) {
}
