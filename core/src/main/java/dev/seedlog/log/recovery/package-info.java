/**
 * Loading a log from its directory, after a clean shutdown or a crash. Begin with
 * {@link dev.seedlog.log.recovery.LogRecovery}. {@link dev.seedlog.log.recovery.GiveUp} removes damage from the log of
 * a stopped broker.
 */
@NullMarked
package dev.seedlog.log.recovery;

import org.jspecify.annotations.NullMarked;
