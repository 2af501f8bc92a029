/** The commands {@code topic}, {@code produce} and {@code consume}. */
@NullMarked
package dev.seedlog.cli.records;

import org.jspecify.annotations.NullMarked;
