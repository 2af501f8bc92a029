/**
 * Limits the memory that client connections and requests can consume on a shard, and chooses which clients to evict
 * when memory runs low. Start reading at {@link dev.seedlog.request.memory.MemoryBudget}. Persistent state has separate
 * memory limits.
 */
@NullMarked
package dev.seedlog.request.memory;

import org.jspecify.annotations.NullMarked;
