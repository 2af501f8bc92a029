/** The logic of the command {@code consume}: {@code RangeConsumer} reads a range of offsets, alone or in a group. */
@NullMarked
package dev.seedlog.client.range;

import org.jspecify.annotations.NullMarked;
