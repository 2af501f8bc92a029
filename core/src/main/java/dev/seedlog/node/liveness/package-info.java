/**
 * Lets the active controller detect a dead broker from closed and refused connections, before the broker's session
 * expires.
 */
@NullMarked
package dev.seedlog.node.liveness;

import org.jspecify.annotations.NullMarked;
