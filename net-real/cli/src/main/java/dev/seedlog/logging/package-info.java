/** A minimal SLF4J backend that logs to standard error. A full logging library would slow down startup. */
@NullMarked
package dev.seedlog.logging;

import org.jspecify.annotations.NullMarked;
