/** The {@code seedlog debug} commands, which collect diagnostics for bug reports. */
@NullMarked
package dev.seedlog.cli.debug;

import org.jspecify.annotations.NullMarked;
