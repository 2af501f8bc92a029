/** Records the operations of all clients as one history. Start with {@code Recorder}. */
@NullMarked
package dev.seedlog.sim.workload.history;

import org.jspecify.annotations.NullMarked;
