/** Admission control for client connections: enforces connection count limits and connection creation rate limits. */
@NullMarked
package dev.seedlog.server.admission;

import org.jspecify.annotations.NullMarked;
