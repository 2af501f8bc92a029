/** Reads and writes the JSON of small files in the data directories, with jackson-core. */
@NullMarked
package dev.seedlog.base.json;

import org.jspecify.annotations.NullMarked;
