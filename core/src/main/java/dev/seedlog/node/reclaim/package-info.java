/**
 * Frees the disk space of quarantined logs whose replicas were reassigned to other brokers. Start with
 * {@code LogReclaimer}.
 */
@NullMarked
package dev.seedlog.node.reclaim;

import org.jspecify.annotations.NullMarked;
