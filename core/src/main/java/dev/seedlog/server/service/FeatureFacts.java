package dev.seedlog.server.service;

import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The feature information in ApiVersions responses that does not come from the metadata image.
 *
 * @param epoch the offset of the applied metadata
 * @param kraftVersion the kraft.version, from the control records of the quorum's log
 */
public record FeatureFacts(LongSupplier epoch, IntSupplier kraftVersion) {
}
