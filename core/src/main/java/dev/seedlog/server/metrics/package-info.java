/** The metrics of requests, by API. */
@NullMarked
package dev.seedlog.server.metrics;

import org.jspecify.annotations.NullMarked;
