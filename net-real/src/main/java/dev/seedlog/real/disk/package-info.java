/**
 * Files of the operating system. {@link dev.seedlog.real.disk.RealDisk} opens them for one shard, and {@link
 * dev.seedlog.real.disk.DiskTasks} runs its flushes and prefetches on other threads. A {@link
 * dev.seedlog.real.disk.RealFileRegion} can be sent by any shard.
 */
@NullMarked
package dev.seedlog.real.disk;

import org.jspecify.annotations.NullMarked;
