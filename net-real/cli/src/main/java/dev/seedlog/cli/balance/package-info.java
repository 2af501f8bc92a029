/**
 * The commands that reassign replicas and transfer leadership. They only submit a goal to the balancer, such as
 * decommissioning a broker, and display progress; the controller does the work. Start with
 * {@link dev.seedlog.cli.balance.PlannedCommand}.
 */
@NullMarked
package dev.seedlog.cli.balance;

import org.jspecify.annotations.NullMarked;
