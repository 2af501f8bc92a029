/**
 * The commands {@code group}, {@code acl}, {@code user}, {@code config}, {@code broker} and {@code status}. They send
 * admin requests through {@code dev.seedlog.client} and print the results. Parent commands such as {@code GroupCommand}
 * declare their subcommands.
 */
@NullMarked
package dev.seedlog.cli.admin;

import org.jspecify.annotations.NullMarked;
