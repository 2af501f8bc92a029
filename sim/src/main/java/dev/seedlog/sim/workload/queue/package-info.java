/** The clients of share groups: workers, and the administrator of their queue. */
@NullMarked
package dev.seedlog.sim.workload.queue;

import org.jspecify.annotations.NullMarked;
