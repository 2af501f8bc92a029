/**
 * Everything that is derived from the model of the commands: help pages, messages about wrong usage, and completion in
 * shells. Only the hints for the words of other tools name single commands.
 */
@NullMarked
package dev.seedlog.cli.help;

import org.jspecify.annotations.NullMarked;
