/**
 * Keeps a wrong wall clock from deleting data, or from stopping retention. {@code ClusterClock} follows the median of
 * the nodes' clocks, which {@code ClockMonitor} supplies, and {@code ExpiryClock} ignores large forward jumps.
 */
@NullMarked
package dev.seedlog.node.clock;

import org.jspecify.annotations.NullMarked;
