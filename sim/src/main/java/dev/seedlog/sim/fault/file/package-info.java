/**
 * Faults that affect a single file. The faults are derived from the file's contents, regardless of what the broker is
 * able to verify (Ganesan et al., "Redundancy Does Not Imply Fault Tolerance", FAST 2017). An exhaustive test (the file
 * fault sweep) tries every fault, and seeded runs pick faults at random. Start with
 * {@link dev.seedlog.sim.fault.file.FileFault}.
 */
@NullMarked
package dev.seedlog.sim.fault.file;

import org.jspecify.annotations.NullMarked;
