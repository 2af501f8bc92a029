/**
 * The small files of log directories: names, text formats, atomic replacement, and whether the directory is online.
 * Segments and their indexes are in {@code segment}.
 */
@NullMarked
package dev.seedlog.log.file;

import org.jspecify.annotations.NullMarked;
