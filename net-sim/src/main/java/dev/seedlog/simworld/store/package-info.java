/** The simulated object store and its fault injection. */
@NullMarked
package dev.seedlog.simworld.store;

import org.jspecify.annotations.NullMarked;
