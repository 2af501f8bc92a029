/**
 * The base of the commands that work on a running cluster, Seedlog's or Kafka's: connection options, a blocking session
 * over the clients of {@code dev.seedlog.client}, tables, JSON and errors. Begin with {@code ClientCommand}. The
 * protocol is not here; a command only parses, calls and prints.
 */
@NullMarked
package dev.seedlog.cli.client;

import org.jspecify.annotations.NullMarked;
