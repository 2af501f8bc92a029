/**
 * Disk access through the real file system. {@link dev.seedlog.real.disk.RealDisk} opens files for one shard, and
 * {@link dev.seedlog.real.disk.DiskTasks} runs the shard's flushes and prefetches on helper threads. A
 * {@link dev.seedlog.real.disk.RealFileRegion} can be sent by any shard.
 */
@NullMarked
package dev.seedlog.real.disk;

import org.jspecify.annotations.NullMarked;
