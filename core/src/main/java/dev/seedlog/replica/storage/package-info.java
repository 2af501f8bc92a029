/** Decides which shard and log directory hold a partition, and loads the logs at startup. */
@NullMarked
package dev.seedlog.replica.storage;

import org.jspecify.annotations.NullMarked;
