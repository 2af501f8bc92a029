package dev.seedlog.replica.fetch;

import java.util.List;

/**
 * A request to one shard for its part of a fetch.
 *
 * @param partitions the partitions, in order
 * @param reader the sender of the fetch
 * @param maxBytes the size limit of the whole response
 * @param minBytes the response waits until it has so many bytes of records
 * @param waits whether the client accepts a delay
 */
public record ShardFetchRequest(List<SessionPartition> partitions, FetchReader reader, int maxBytes, int minBytes,
        boolean waits) {

    /** The request with copies of the partitions, for another shard. */
    ShardFetchRequest copy() {
        return new ShardFetchRequest(partitions.stream().map(SessionPartition::copy).toList(), reader, maxBytes,
                minBytes, waits);
    }
}
