/** Checks whether a node's configuration and files allow a migration from Apache Kafka to Seedlog, or back. */
@NullMarked
package dev.seedlog.node.migration;

import org.jspecify.annotations.NullMarked;
