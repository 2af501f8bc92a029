/** Logging to standard error with SLF4J, without a logging library that would slow down the start. */
@NullMarked
package dev.seedlog.logging;

import org.jspecify.annotations.NullMarked;
