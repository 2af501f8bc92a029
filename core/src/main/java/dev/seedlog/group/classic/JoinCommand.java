package dev.seedlog.group.classic;

import dev.seedlog.group.ClientIdentity;
import dev.seedlog.wire.message.JoinGroupRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JoinGroup request with the semantics of its version. It does not refer to the receive buffer. */
public final class JoinCommand {

    private static final short FIRST_VERSION_WITH_REBALANCE_TIMEOUT = 1;
    private static final short FIRST_VERSION_THAT_BRINGS_ID = 4;
    private static final short FIRST_VERSION_THAT_SKIPS_ASSIGNMENT = 9;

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
            owned.add(new Protocol(each.name(), ClassicGroup.owned(each.metadata())));
        }
        this.protocols = List.copyOf(owned);
    }

    String groupId() {
        return request.groupId();
    }

    String memberId() {
        return request.memberId();
    }

    @Nullable String instanceId() {
        return request.groupInstanceId();
    }

    String protocolType() {
        return request.protocolType();
    }

    List<Protocol> protocols() {
        return protocols;
    }

    ClientIdentity client() {
        return client;
    }

    int sessionTimeoutMs() {
        return request.sessionTimeoutMs();
    }

    Member.Settings settings() {
        return new Member.Settings(rebalanceTimeoutMs(), sessionTimeoutMs(), protocols);
    }

    private int rebalanceTimeoutMs() {
        boolean isSet = version >= FIRST_VERSION_WITH_REBALANCE_TIMEOUT && request.rebalanceTimeoutMs() >= 0;
        return isSet ? request.rebalanceTimeoutMs() : request.sessionTimeoutMs();
    }

    /** Describes a change that this request makes, with the client's reason for it (KIP-800). */
    String describe(String change) {
        return change + (request.reason() == null || request.reason().isEmpty() ? "" : ": " + request.reason());
    }

    /** Whether a new member first gets its id and has to join again with it (KIP-394). */
    boolean mustBringId() {
        return version >= FIRST_VERSION_THAT_BRINGS_ID;
    }

    /** Whether the response can let the leader skip the assignment (KIP-814). */
    boolean canSkipAssignment() {
        return version >= FIRST_VERSION_THAT_SKIPS_ASSIGNMENT;
    }
}
