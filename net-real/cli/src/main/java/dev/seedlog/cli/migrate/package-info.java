/**
 * The commands that support migration from Apache Kafka. The migration itself is a rolling restart and needs no
 * command.
 */
@NullMarked
package dev.seedlog.cli.migrate;

import org.jspecify.annotations.NullMarked;
