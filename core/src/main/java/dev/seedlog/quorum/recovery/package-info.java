/** Rebuilds a quorum from one surviving copy of the metadata, after a majority of the voters was lost. */
@NullMarked
package dev.seedlog.quorum.recovery;

import org.jspecify.annotations.NullMarked;
