package dev.seedlog.server.service;

import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Validation shared by all requests from share group members. */
public final class ShareRequests {

    /** The length of a UUID with hyphens. */
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private ShareRequests() {
    }

    /** Whether the cluster serves share groups: {@code share.version} is at least 1. */
    public static boolean areEnabled(MetadataImage image) {
        return image.features().level(SupportedFeatures.SHARE) > 0;
    }

    /** The error for a request with these ids; null if there is none. */
    public static @Nullable Rejection check(MetadataImage image, @Nullable String groupId, @Nullable String memberId) {
        if (!areEnabled(image)) {
            return Rejection.of(ErrorCode.UNSUPPORTED_VERSION);
        } else if (groupId == null || groupId.isEmpty()) {
            return new Rejection(ErrorCode.INVALID_REQUEST, "Invalid group id in the request.");
        }
        return memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_LENGTH
                ? new Rejection(ErrorCode.INVALID_REQUEST, "Invalid member id in the request.") : null;
    }
}
