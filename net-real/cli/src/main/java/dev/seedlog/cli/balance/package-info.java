/**
 * The commands that move replicas and leaders. They only send a goal and show the progress; the controller does the
 * work. Begin with {@link dev.seedlog.cli.balance.PlannedCommand}.
 */
@NullMarked
package dev.seedlog.cli.balance;

import org.jspecify.annotations.NullMarked;
