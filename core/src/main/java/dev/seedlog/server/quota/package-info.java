/**
 * Client quotas on network bandwidth and request processing time (KIP-13, KIP-124).
 *
 * <p>{@code QuotaStage} looks up a client's quotas in {@code ShardQuotas} and records the usage of each request. A
 * client that exceeds its quota gets its response immediately, along with a throttle time during which its connection
 * is muted (KIP-219). Shards report their usage to each other, so each quota is enforced node-wide.
 */
@NullMarked
package dev.seedlog.server.quota;

import org.jspecify.annotations.NullMarked;
