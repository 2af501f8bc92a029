/** Checks consumer groups: the owners of partitions in each generation or epoch, and the committed offsets. */
@NullMarked
package dev.seedlog.histories.group;

import org.jspecify.annotations.NullMarked;
