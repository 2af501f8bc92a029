/** Identifies and compares stored data: log directories, replica logs, deleted topics and the object store. */
@NullMarked
package dev.seedlog.metadata.storage;

import org.jspecify.annotations.NullMarked;
