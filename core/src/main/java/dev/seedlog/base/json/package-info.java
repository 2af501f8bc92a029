/** Reads and writes the JSON files that a node keeps in its data directories, using jackson-core. */
@NullMarked
package dev.seedlog.base.json;

import org.jspecify.annotations.NullMarked;
