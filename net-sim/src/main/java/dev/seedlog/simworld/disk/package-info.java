/**
 * A host's simulated file system, which loses unflushed writes in a power failure and injects I/O errors and
 * corruption. Start with {@code SimDisk}.
 */
@NullMarked
package dev.seedlog.simworld.disk;

import org.jspecify.annotations.NullMarked;
