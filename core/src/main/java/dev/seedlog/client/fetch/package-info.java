/** The consumer of assigned partitions, with sessions and the detection of truncation. Begin with {@code Fetcher}. */
@NullMarked
package dev.seedlog.client.fetch;

import org.jspecify.annotations.NullMarked;
