package dev.seedlog.group.streams;

import dev.seedlog.wire.message.StreamsGroupHeartbeatResponse;

/** The status codes in a StreamsGroupHeartbeat response. Each constant's ordinal is its code on the wire. */
enum StreamsStatus {
    STALE_TOPOLOGY,
    MISSING_SOURCE_TOPICS,
    INCORRECTLY_PARTITIONED_TOPICS,
    MISSING_INTERNAL_TOPICS,
    SHUTDOWN_APPLICATION,
    ASSIGNMENT_DELAYED,
    MISSING_CLIENT_TAGS;

    /** A detail must fit into a string of the protocol, and may quote a client's names. */
    private static final int MAX_DETAIL_LENGTH = 4_096;

    StreamsGroupHeartbeatResponse.Status with(String detail) {
        return StreamsGroupHeartbeatResponse.Status.builder().statusCode((byte) ordinal())
                .statusDetail(detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH))).build();
    }
}
