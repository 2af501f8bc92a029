/**
 * Feature versioning (KIP-584): the levels that this release supports, and the levels that the cluster has finalized.
 */
@NullMarked
package dev.seedlog.metadata.feature;

import org.jspecify.annotations.NullMarked;
