/**
 * Serves Fetch requests from consumers and followers, across one or more shards. Start with
 * {@link dev.seedlog.replica.fetch.PendingFetch}.
 */
@NullMarked
package dev.seedlog.replica.fetch;

import org.jspecify.annotations.NullMarked;
