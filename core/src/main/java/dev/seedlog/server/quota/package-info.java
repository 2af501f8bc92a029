/**
 * Quotas on what clients use (KIP-13, KIP-124): bytes and the time of requests.
 *
 * <p>{@code QuotaStage} asks {@code ShardQuotas} for the quotas of a client, and charges each request. A client above
 * its quota gets its response at once, with a throttle time for which its connection is not read (KIP-219). A quota
 * holds for the node, because shards report their usage to each other.
 */
@NullMarked
package dev.seedlog.server.quota;

import org.jspecify.annotations.NullMarked;
