/**
 * Verifies open logs in the background, records their corrupt ranges, and rebuilds corrupt indexes and metadata files.
 * Start with {@link dev.seedlog.log.scrub.LogScrubber}.
 */
@NullMarked
package dev.seedlog.log.scrub;

import org.jspecify.annotations.NullMarked;
