/**
 * Records what a log should contain ({@link dev.seedlog.log.integrity.Inventory}), and which offsets are known to be
 * corrupt or missing ({@link dev.seedlog.log.integrity.CorruptRanges}).
 */
@NullMarked
package dev.seedlog.log.integrity;

import org.jspecify.annotations.NullMarked;
