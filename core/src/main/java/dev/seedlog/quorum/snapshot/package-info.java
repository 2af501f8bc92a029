/** Writes, reads and expires metadata snapshots (KIP-630). */
@NullMarked
package dev.seedlog.quorum.snapshot;

import org.jspecify.annotations.NullMarked;
