/**
 * Generates help pages, usage errors and shell completion from the picocli command model. The code is independent of
 * individual commands, except for hints that map other tools' terms to Seedlog's.
 */
@NullMarked
package dev.seedlog.cli.help;

import org.jspecify.annotations.NullMarked;
