/** Transactional clients: writers, consume-transform-produce pipelines, and the list-append workload. */
@NullMarked
package dev.seedlog.sim.workload.txn;

import org.jspecify.annotations.NullMarked;
