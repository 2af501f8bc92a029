package dev.seedlog.group.classic;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.group.GroupConfig;
import dev.seedlog.machine.RejectedException;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.JoinGroupRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a JoinGroup request and hides the differences between request versions. The protocol metadata is copied, so it
 * remains valid after the receive buffer is released.
 */
public final class JoinCommand {

    private static final short FIRST_VERSION_WITH_REBALANCE_TIMEOUT = 1;
    private static final short FIRST_VERSION_THAT_BRINGS_ID = 4;
    private static final short FIRST_VERSION_THAT_SKIPS_ASSIGNMENT = 9;

    /** Clients have a few assignors. The work to find a common one grows with the square of their number. */
    private static final int MAX_PROTOCOLS = 32;

    private final JoinGroupRequest request;
    private final short version;
    private final ClientIdentity client;
    private final List<Protocol> protocols;

    /** Copies a request. */
    public JoinCommand(JoinGroupRequest request, short version, ClientIdentity client) {
        this.request = request;
        this.version = version;
        this.client = client;
        List<Protocol> owned = new ArrayList<>(request.protocols().size());
        for (JoinGroupRequest.JoinGroupRequestProtocol each : request.protocols()) {
            owned.add(Protocol.copyOf(each.name(), each.metadata()));
        }
        this.protocols = List.copyOf(owned);
    }

    /**
     * Checks all that does not depend on the group.
     *
     * @throws RejectedException with INVALID_SESSION_TIMEOUT or INCONSISTENT_GROUP_PROTOCOL
     */
    public void validate(GroupConfig config) {
        // The timeout must lie between group.min.session.timeout.ms and group.max.session.timeout.ms.
        if (sessionTimeoutMs() < config.minSessionTimeoutMs() || sessionTimeoutMs() > config.maxSessionTimeoutMs()) {
            throw new RejectedException(ErrorCode.INVALID_SESSION_TIMEOUT, null);
        }
        if (protocols.size() > MAX_PROTOCOLS) {
            throw new RejectedException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, null);
        }
    }

    public String groupId() {
        return request.groupId();
    }

    public String memberId() {
        return request.memberId();
    }

    public @Nullable String instanceId() {
        return request.groupInstanceId();
    }

    public String protocolType() {
        return request.protocolType();
    }

    public List<Protocol> protocols() {
        return protocols;
    }

    public ClientIdentity client() {
        return client;
    }

    public int sessionTimeoutMs() {
        return request.sessionTimeoutMs();
    }

    Member.Settings settings() {
        return new Member.Settings(rebalanceTimeoutMs(), sessionTimeoutMs(), protocols);
    }

    public int rebalanceTimeoutMs() {
        boolean isSet = version >= FIRST_VERSION_WITH_REBALANCE_TIMEOUT && request.rebalanceTimeoutMs() >= 0;
        return isSet ? request.rebalanceTimeoutMs() : request.sessionTimeoutMs();
    }

    /** Describes a change that this request makes, with the client's reason for it (KIP-800). */
    String describe(String change) {
        return change + (request.reason() == null || request.reason().isEmpty() ? "" : ": " + request.reason());
    }

    /** Whether a new member first gets its id and has to join again with it (KIP-394). */
    public boolean mustBringId() {
        return version >= FIRST_VERSION_THAT_BRINGS_ID;
    }

    /** Whether the response can let the leader skip the assignment (KIP-814). */
    boolean canSkipAssignment() {
        return version >= FIRST_VERSION_THAT_SKIPS_ASSIGNMENT;
    }
}
