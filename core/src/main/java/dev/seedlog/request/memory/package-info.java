/**
 * The memory that clients can make a shard use, and who is evicted when it is short. Begin with
 * {@link dev.seedlog.request.memory.MemoryBudget}. Stored state has limits of its own.
 */
@NullMarked
package dev.seedlog.request.memory;

import org.jspecify.annotations.NullMarked;
