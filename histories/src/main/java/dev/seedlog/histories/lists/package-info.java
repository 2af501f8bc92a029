/** Checks transactions on lists, as Elle does: the reads show the order of the transactions. */
@NullMarked
package dev.seedlog.histories.lists;

import org.jspecify.annotations.NullMarked;
