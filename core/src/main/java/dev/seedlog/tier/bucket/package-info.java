/**
 * The objects of tiered storage: their keys, their formats, and requests that read them and check their checksums. It
 * needs no cluster, so tools and the simulator's oracle use it too. Begin with {@link
 * dev.seedlog.tier.bucket.BucketLayout} and {@link dev.seedlog.tier.bucket.PartitionManifest}.
 */
@NullMarked
package dev.seedlog.tier.bucket;

import org.jspecify.annotations.NullMarked;
