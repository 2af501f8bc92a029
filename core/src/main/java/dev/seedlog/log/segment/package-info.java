/** Segments of a log: files of record batches with their offset, time and transaction indexes. */
@NullMarked
package dev.seedlog.log.segment;

import org.jspecify.annotations.NullMarked;
