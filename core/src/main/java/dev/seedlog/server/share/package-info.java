/**
 * Serves records to share groups (KIP-932), and runs the share coordinators. The delivery rules are in the package
 * {@code share}, and group membership is handled in {@code server.group}.
 *
 * <p>A {@code ShareSession} lives on the shard that serves its connection, and a {@code SharePartition} lives on the
 * shard that hosts its log. They communicate only through {@code ShareMessage}s, even within one shard. A ShareFetch is
 * processed as follows:
 *
 * <ol>
 *   <li>{@code ShareFetchHandler} checks the session epoch, and sends the acknowledgements to the partitions' shards.
 *   <li>{@code PendingShareFetch} queries the shards that may have records, one at a time. Each shard may use only the
 *       capacity that earlier shards left, so every acquired record fits in the response.
 *   <li>On each shard, the {@code ShareSessionPart} reads its ready partitions round-robin. {@code BatchAcquirer} reads
 *       the log in the same way as a regular Fetch, and locks the offsets that the batch headers list.
 *   <li>The response is sent once it has records or its wait has expired, and the share coordinators have persisted the
 *       request's acknowledgements.
 * </ol>
 */
@NullMarked
package dev.seedlog.server.share;

import org.jspecify.annotations.NullMarked;
