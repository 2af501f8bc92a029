/**
 * The active controller's knowledge from heartbeats. It is not in the log, so the next controller starts without it.
 */
@NullMarked
package dev.seedlog.controller.session;

import org.jspecify.annotations.NullMarked;
