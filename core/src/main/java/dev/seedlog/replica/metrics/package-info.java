/** The metrics of the partitions of this broker. */
@NullMarked
package dev.seedlog.replica.metrics;

import org.jspecify.annotations.NullMarked;
