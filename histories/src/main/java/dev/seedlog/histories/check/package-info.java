/**
 * Checks any history with the checkers of the other packages. Begin with {@link
 * dev.seedlog.histories.check.HistoryChecker}.
 */
@NullMarked
package dev.seedlog.histories.check;

import org.jspecify.annotations.NullMarked;
