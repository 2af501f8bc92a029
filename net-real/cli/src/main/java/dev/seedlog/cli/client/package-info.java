/**
 * Shared infrastructure for commands that operate on a running Seedlog or Kafka cluster: connection options, a blocking
 * wrapper around the {@code dev.seedlog.client} clients, table and JSON output, and error reporting. Start with
 * {@code ClientCommand}. Commands contain no protocol logic; they only parse arguments, call a client and print the
 * result.
 */
@NullMarked
package dev.seedlog.cli.client;

import org.jspecify.annotations.NullMarked;
