/** Records the operations of all clients as one history. Begin with {@code Recorder}. */
package dev.seedlog.sim.workload.history;
