/**
 * Defines how tiered storage data is laid out in the object store: object keys, binary formats, and reads that verify
 * checksums. This package does not need a running cluster, so command-line tools and the simulator's oracle also use
 * it. Start with {@link dev.seedlog.tier.bucket.BucketLayout} and {@link dev.seedlog.tier.bucket.PartitionManifest}.
 */
@NullMarked
package dev.seedlog.tier.bucket;

import org.jspecify.annotations.NullMarked;
