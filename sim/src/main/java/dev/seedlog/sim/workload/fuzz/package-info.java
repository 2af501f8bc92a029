/**
 * A client that fuzzes the Kafka protocol while faults are injected. The hostile client tests resource limits with
 * extreme input; this client sends small, plausible input that reaches deep into the request handlers.
 */
@NullMarked
package dev.seedlog.sim.workload.fuzz;

import org.jspecify.annotations.NullMarked;
