/**
 * Holds what the active controller learns from broker heartbeats. This state is not in the metadata log, so a newly
 * elected controller starts without it.
 */
@NullMarked
package dev.seedlog.controller.session;

import org.jspecify.annotations.NullMarked;
