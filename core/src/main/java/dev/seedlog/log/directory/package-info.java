/**
 * Log directories. The shard that owns one has a {@link dev.seedlog.log.directory.LogDirectory} with its lock, identity
 * and checkpoints. Other shards with logs in it have a {@link dev.seedlog.log.directory.DirectoryShare}.
 */
@NullMarked
package dev.seedlog.log.directory;

import org.jspecify.annotations.NullMarked;
