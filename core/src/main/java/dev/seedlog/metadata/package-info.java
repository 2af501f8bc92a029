/**
 * The in-memory model of the cluster metadata, used by both controllers and brokers. A
 * {@link dev.seedlog.metadata.MetadataImage} is immutable; applying a record from {@code __cluster_metadata} produces
 * the next image. The record formats are the same as in Kafka 4.4.
 *
 * <p>Successive images share structure, so creating a topic in a cluster with ten thousand topics allocates only a
 * handful of small objects. All maps iterate in key order, so results are the same on every host.
 */
@NullMarked
package dev.seedlog.metadata;

import org.jspecify.annotations.NullMarked;
