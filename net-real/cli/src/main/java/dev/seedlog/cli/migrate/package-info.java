/** The commands around a move from Apache Kafka. The move itself is a rolling restart, and needs no command. */
@NullMarked
package dev.seedlog.cli.migrate;

import org.jspecify.annotations.NullMarked;
