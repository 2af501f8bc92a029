package dev.seedlog.group.classic;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.StateBudget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member of a classic group, with its protocols, its assignment and its waiting requests. */
final class Member {
    private static final int OVERHEAD_BYTES = 512;
    private static final int PROTOCOL_OVERHEAD_BYTES = 128;

    private final String id;
    private final @Nullable String instanceId;
    private final ClientIdentity client;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private List<Protocol> protocols = List.of();
    private BufferSlice assignment = BufferSlice.EMPTY;

    private long waitingJoin = DecisionPoint.NO_REQUEST;
    private long waitingSync = DecisionPoint.NO_REQUEST;
    private boolean synced;
    private boolean fresh;

    Member(String id, @Nullable String instanceId, ClientIdentity client) {
        this.id = id;
        this.instanceId = instanceId;
        this.client = client;
    }

    Member copy() {
        Member copy = new Member(id, instanceId, client);
        copy.rebalanceTimeoutMs = rebalanceTimeoutMs;
        copy.sessionTimeoutMs = sessionTimeoutMs;
        copy.protocols = protocols;
        copy.assignment = assignment;
        copy.waitingJoin = waitingJoin;
        copy.waitingSync = waitingSync;
        copy.synced = synced;
        copy.fresh = fresh;
        return copy;
    }

    String id() {
        return id;
    }

    /** The {@code group.instance.id} of a static member (KIP-345). */
    @Nullable String instanceId() {
        return instanceId;
    }

    /** An estimate of the heap that the member takes. */
    long sizeBytes() {
        long sizeBytes = OVERHEAD_BYTES + StateBudget.sizeBytes(id) + StateBudget.sizeBytes(instanceId)
                + StateBudget.sizeBytes(client.id()) + assignment.lengthBytes();
        for (Protocol each : protocols) {
            sizeBytes += PROTOCOL_OVERHEAD_BYTES + StateBudget.sizeBytes(each.name()) + each.metadata().lengthBytes();
        }
        return sizeBytes;
    }

    ClientIdentity client() {
        return client;
    }

    int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    /** The supported protocols, most preferred first. */
    List<Protocol> protocols() {
        return protocols;
    }

    BufferSlice assignment() {
        return assignment;
    }

    void update(int newRebalanceTimeoutMs, int newSessionTimeoutMs, List<Protocol> newProtocols) {
        rebalanceTimeoutMs = newRebalanceTimeoutMs;
        sessionTimeoutMs = newSessionTimeoutMs;
        protocols = newProtocols;
    }

    void assign(BufferSlice newAssignment) {
        assignment = newAssignment;
    }

    boolean supports(String protocol) {
        return protocols.stream().anyMatch(each -> each.name().equals(protocol));
    }

    /** Whether the member has sent this metadata for a protocol. */
    boolean hasMetadata(@Nullable String protocol, BufferSlice metadata) {
        for (Protocol each : protocols) {
            if (each.name().equals(protocol)) {
                return each.metadata().equals(metadata);
            }
        }
        return false;
    }

    /** The member's metadata for a protocol; empty if it does not support the protocol. */
    BufferSlice metadata(@Nullable String protocol) {
        for (Protocol each : protocols) {
            if (each.name().equals(protocol)) {
                return each.metadata();
            }
        }
        return BufferSlice.EMPTY;
    }

    /** The waiting JoinGroup request, or {@link DecisionPoint#NO_REQUEST}. */
    long waitingJoin() {
        return waitingJoin;
    }

    boolean isJoining() {
        return waitingJoin != DecisionPoint.NO_REQUEST;
    }

    void waitForJoin(long request) {
        waitingJoin = request;
    }

    /** The waiting SyncGroup request, or {@link DecisionPoint#NO_REQUEST}. */
    long waitingSync() {
        return waitingSync;
    }

    boolean isSyncing() {
        return waitingSync != DecisionPoint.NO_REQUEST;
    }

    void waitForSync(long request) {
        waitingSync = request;
    }

    /** Whether the member has sent SyncGroup in this generation. */
    boolean synced() {
        return synced;
    }

    void synced(boolean hasSynced) {
        synced = hasSynced;
    }

    /**
     * Whether the member has never been in a generation. It learns its id with the response to the waiting JoinGroup.
     */
    boolean fresh() {
        return fresh;
    }

    void fresh(boolean isFresh) {
        fresh = isFresh;
    }

    void generationBegins() {
        synced = false;
        fresh = false;
    }
}
