/**
 * File handling for log directories: file names, checkpoint and marker formats, atomic file replacement, and tracking
 * whether a directory is online. Segments and their indexes are in the {@code segment} package.
 */
@NullMarked
package dev.seedlog.log.file;

import org.jspecify.annotations.NullMarked;
