/**
 * Serves the records of share groups (KIP-932), and runs the share coordinators. The rules are in the package {@code
 * share}, and the members in {@code server.group}.
 *
 * <p>A {@code ShareSession} lives on the shard of its connection, and a {@code SharePartition} on the shard of its
 * log. They only exchange {@code ShareMessage}s, also within one shard. The life of a ShareFetch:
 *
 * <ol>
 * <li>{@code ShareFetchHandler} checks the session's epoch, and sends the acknowledgements to their shards.
 * <li>{@code PendingShareFetch} visits the shards that may have records, one after the other. Each gets the limits
 * that the earlier ones have left, so the response has room for every record that was acquired.
 * <li>On each shard, the {@code ShareSessionPart} takes its ready partitions in turn. {@code BatchAcquirer} reads the
 * log as a Fetch does, and locks the offsets in the batch headers.
 * <li>The response leaves when it has records or its time is up, and the share coordinators have stored its
 * acknowledgements.
 * </ol>
 */
@NullMarked
package dev.seedlog.server.share;

import org.jspecify.annotations.NullMarked;
