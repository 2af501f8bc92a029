/** Formats, opens, reads and repairs the metadata log directory. */
@NullMarked
package dev.seedlog.quorum.storage;

import org.jspecify.annotations.NullMarked;
