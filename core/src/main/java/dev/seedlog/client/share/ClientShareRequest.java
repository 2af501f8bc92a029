package dev.seedlog.client.share;

import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.SortedMap;

/**
 * A ShareFetch or ShareAcknowledge request. A broker has at most one of a consumer at a time.
 *
 * @param session the number of its share session, which is unique in the consumer
 * @param fetched the partitions from which it may acquire records; none in a ShareAcknowledge
 * @param maxRecords the limit of a fetch
 * @param acknowledgements in the order of their offsets
 */
public record ClientShareRequest(int brokerId, int session, List<AssignedPartition> fetched, int maxRecords,
        SortedMap<AssignedPartition, List<Range>> acknowledgements) {

    /** Offsets with the same acknowledgement, including the last one. */
    public record Range(long firstOffset, long lastOffset, ClientAcknowledgeType type) {
    }

    /** Whether a fetch or an acknowledgement with this error has certainly acquired or settled no record. */
    public static boolean isRejection(ErrorCode error) {
        return switch (error) {
            case INVALID_RECORD_STATE, INVALID_REQUEST, SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH,
                    SHARE_SESSION_LIMIT_REACHED, GROUP_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED,
                    UNSUPPORTED_VERSION ->
                    true;
            default -> false;
        };
    }
}
