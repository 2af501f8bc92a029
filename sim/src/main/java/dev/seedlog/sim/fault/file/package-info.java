/**
 * The faults of one file, which come from its bytes and not from what the code can check (Ganesan et al., "Redundancy
 * Does Not Imply Fault Tolerance", FAST 2017). The sweep tries all of them, and seeds draw from them. Begin with
 * {@link dev.seedlog.sim.fault.file.FileFault}.
 */
@NullMarked
package dev.seedlog.sim.fault.file;

import org.jspecify.annotations.NullMarked;
