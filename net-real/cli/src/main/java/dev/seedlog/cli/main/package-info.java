/** The main classes of {@code bin/seedlog}. {@link dev.seedlog.cli.main.Main} lists the commands. */
@NullMarked
package dev.seedlog.cli.main;

import org.jspecify.annotations.NullMarked;
