/**
 * The background work on a shard's replicas: ISR shrinking, retention, disk space checks, tiered storage and metrics.
 */
@NullMarked
package dev.seedlog.replica.background;

import org.jspecify.annotations.NullMarked;
