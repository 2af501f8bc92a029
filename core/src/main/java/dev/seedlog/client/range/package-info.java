/**
 * The logic of the command {@code consume}: {@code RangeConsumer} reads a range of offsets, alone or in a consumer
 * group, and {@code ShareRangeConsumer} reads a number of records in a share group.
 */
@NullMarked
package dev.seedlog.client.range;

import org.jspecify.annotations.NullMarked;
