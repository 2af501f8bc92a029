/** Frames of the protocol: a message after its size in four bytes. */
@NullMarked
package dev.seedlog.wire.frame;

import org.jspecify.annotations.NullMarked;
