package dev.seedlog.wire.frame;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Clock;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.message.ApiVersionsRequest;
import dev.seedlog.wire.message.ApiVersionsResponse;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one connection has reached the intended node. After a restart, a stale DNS record can lead to another
 * node, which responds promptly with errors, so the connection would never time out.
 *
 * <p>The ApiVersions request names the expected cluster id and node id, and the peer rejects it on a mismatch
 * (KIP-1242). Kafka controllers and older Kafka brokers do not check these ids, and a bootstrap server's node id is
 * unknown. Such a peer is assumed to be the wrong node if it persistently returns the errors that a wrong node would
 * return. A false assumption costs one reconnect.
 */
final class PeerIdentity {
    /** The first ApiVersions version with the ids. */
    static final short API_VERSIONS_VERSION = 5;

    /**
     * The right node also returns most of these errors, but only until a leader change has reached both nodes. A
     * controller that has connected to itself gets INVALID_REQUEST.
     */
    private static final Set<ErrorCode> WRONG_NODE_ERRORS = EnumSet.of(ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_LEADER_EPOCH,
            ErrorCode.NOT_COORDINATOR, ErrorCode.NOT_CONTROLLER, ErrorCode.INVALID_VOTER_KEY,
            ErrorCode.INCONSISTENT_CLUSTER_ID, ErrorCode.BROKER_ID_NOT_REGISTERED, ErrorCode.STALE_BROKER_EPOCH,
            ErrorCode.INVALID_REQUEST);
    private static final int MIN_ERRORS = 3;
    private static final long MIN_ERROR_NANOS = Nanos.ofSeconds(5);

    private final @Nullable String clusterId;
    private final int nodeId;
    private boolean isVerified;
    /** The number of errors that have suggested the wrong node since the last success. */
    private int errors;
    private long firstErrorNanos;

    /** An unknown cluster id is null, and an unknown node id is negative. */
    PeerIdentity(@Nullable String clusterId, int nodeId) {
        this.clusterId = clusterId;
        this.nodeId = nodeId;
    }

    boolean canVerify() {
        return clusterId != null && nodeId >= 0 && !isVerified;
    }

    ApiVersionsRequest request() {
        return ApiVersionsRequest.builder().clientSoftwareName(PeerChannel.SOFTWARE_NAME).clientSoftwareVersion("1")
                .clusterId(clusterId).nodeId(nodeId).build();
    }

    /** The peer has accepted {@link #request}. Only Seedlog checks the ids on every listener. */
    void onAccepted(ApiVersionsResponse response) {
        isVerified = response.supportedFeatures().stream().anyMatch(each -> each.name().equals(Extension.FEATURE));
    }

    static boolean suggestsWrongNode(ErrorCode error) {
        return WRONG_NODE_ERRORS.contains(error);
    }

    /** Records the result of a request, and returns whether the peer now counts as the wrong node. */
    boolean recordResult(ErrorCode error, Clock clock) {
        if (error == ErrorCode.NONE) {
            errors = 0;
        }
        if (isVerified || !suggestsWrongNode(error)) {
            return false;
        }
        if (errors++ == 0) {
            firstErrorNanos = clock.nanoTime();
        }
        return errors >= MIN_ERRORS && clock.nanoTime() - firstErrorNanos >= MIN_ERROR_NANOS;
    }

    @Override
    public String toString() {
        return (nodeId < 0 ? "a node" : "node " + nodeId) + " of cluster " + clusterId;
    }
}
