/** Reads and writes the small JSON files in the data directories, using jackson-core. */
@NullMarked
package dev.seedlog.base.json;

import org.jspecify.annotations.NullMarked;
