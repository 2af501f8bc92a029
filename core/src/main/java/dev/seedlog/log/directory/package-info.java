/**
 * Manages log directories. Each log directory is owned by one shard (event loop), whose
 * {@link dev.seedlog.log.directory.LogDirectory} holds the lock and maintains the identity and checkpoint files. Other
 * shards access their logs in that directory through a {@link dev.seedlog.log.directory.LogDirectoryProxy}.
 */
@NullMarked
package dev.seedlog.log.directory;

import org.jspecify.annotations.NullMarked;
