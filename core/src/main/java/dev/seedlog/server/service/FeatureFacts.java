package dev.seedlog.server.service;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The features in ApiVersions responses that are not in the metadata image.
 *
 * @param epoch the offset of the applied metadata
 * @param kraftVersion the kraft.version, from the control records of the quorum's log
 */
public record FeatureFacts(LongSupplier epoch, IntSupplier kraftVersion) {
}
