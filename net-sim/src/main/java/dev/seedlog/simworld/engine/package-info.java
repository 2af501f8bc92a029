/**
 * The discrete event simulation engine: virtual time, random number streams, options and the trace. Start with
 * {@code SimContext}.
 */
@NullMarked
package dev.seedlog.simworld.engine;

import org.jspecify.annotations.NullMarked;
