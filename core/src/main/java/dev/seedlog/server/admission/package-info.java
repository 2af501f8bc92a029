/** Decides whether and when the node accepts a connection of a client: limits of their number and of their rate. */
@NullMarked
package dev.seedlog.server.admission;

import org.jspecify.annotations.NullMarked;
