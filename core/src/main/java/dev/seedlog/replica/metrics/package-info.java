/** Topic traffic and ISR change metrics for a broker's partitions. */
@NullMarked
package dev.seedlog.replica.metrics;

import org.jspecify.annotations.NullMarked;
