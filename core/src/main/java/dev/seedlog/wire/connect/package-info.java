/**
 * Establishes connections between nodes despite DNS outages, changed addresses and unresponsive addresses. Start with
 * {@link dev.seedlog.wire.connect.ResolvingNetwork}.
 */
@NullMarked
package dev.seedlog.wire.connect;

import org.jspecify.annotations.NullMarked;
