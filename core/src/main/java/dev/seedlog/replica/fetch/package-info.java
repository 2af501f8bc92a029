/**
 * The fetch path of consumers and followers, for one or several shards. Begin with {@link
 * dev.seedlog.replica.fetch.PendingFetch}.
 */
@NullMarked
package dev.seedlog.replica.fetch;

import org.jspecify.annotations.NullMarked;
