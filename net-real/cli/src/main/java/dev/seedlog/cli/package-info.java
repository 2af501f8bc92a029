/**
 * The command line: the common parts of all commands, and {@code seedlog start}, {@code format}, {@code recover},
 * {@code give-up} and {@code cluster}.
 */
@NullMarked
package dev.seedlog.cli;

import org.jspecify.annotations.NullMarked;
