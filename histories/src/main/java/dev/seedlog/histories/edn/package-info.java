/**
 * Reads and writes histories as EDN (extensible data notation), one map per line, in the format of Jepsen, Elle and
 * Knossos.
 */
@NullMarked
package dev.seedlog.histories.edn;

import org.jspecify.annotations.NullMarked;
