/**
 * The entry point that runs all checkers on an operation history. Start with
 * {@link dev.seedlog.histories.check.HistoryChecker}.
 */
@NullMarked
package dev.seedlog.histories.check;

import org.jspecify.annotations.NullMarked;
