/**
 * Everything that is derived from the model of the commands: help pages, messages about wrong usage, and completion in
 * shells. No class here knows a single command.
 */
@NullMarked
package dev.seedlog.cli.help;

import org.jspecify.annotations.NullMarked;
