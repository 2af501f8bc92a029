/** Metrics for client requests, connections, authentication and request memory. */
@NullMarked
package dev.seedlog.server.metrics;

import org.jspecify.annotations.NullMarked;
