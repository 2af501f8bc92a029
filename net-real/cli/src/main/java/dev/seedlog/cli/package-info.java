/**
 * The command line interface. Contains the code shared by all commands, and implements {@code seedlog start},
 * {@code format}, {@code recover}, {@code discard-corrupt} and {@code cluster}.
 */
@NullMarked
package dev.seedlog.cli;

import org.jspecify.annotations.NullMarked;
