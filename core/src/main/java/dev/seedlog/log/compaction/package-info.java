/**
 * Log compaction. {@link dev.seedlog.log.compaction.LogCleaner} chooses a log, and
 * {@link dev.seedlog.log.compaction.LogCompaction} compacts it.
 */
@NullMarked
package dev.seedlog.log.compaction;

import org.jspecify.annotations.NullMarked;
