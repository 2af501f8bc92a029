/** Transactional clients: writers, consume-transform-produce pipelines, and the list-append workload. */
package dev.seedlog.sim.workload.txn;
