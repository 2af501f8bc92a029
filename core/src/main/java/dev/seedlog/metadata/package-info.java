/**
 * The metadata of the cluster. {@link dev.seedlog.metadata.MetadataImage} is immutable, and the records of {@code
 * __cluster_metadata} change it. Controllers and brokers use the same classes. The records are those of Kafka 4.4.
 *
 * <p>Images share structure, so creating a topic in a cluster of ten thousand allocates a handful of small objects. All
 * maps iterate in the order of their keys, so results are the same on every machine.
 */
@NullMarked
package dev.seedlog.metadata;

import org.jspecify.annotations.NullMarked;
