package dev.seedlog.group.classic;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.group.ClientIdentity;
import dev.seedlog.machine.DecisionPoint;
import dev.seedlog.machine.StateBudget;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of a classic group.
 *
 * @param instanceId the {@code group.instance.id} of a static member (KIP-345)
 * @param waitingJoin the waiting JoinGroup request, or {@link DecisionPoint#NO_REQUEST}
 * @param waitingSync the waiting SyncGroup request, or {@link DecisionPoint#NO_REQUEST}
 */
record Member(String id, @Nullable String instanceId, ClientIdentity client, Settings settings, BufferSlice assignment,
        long waitingJoin, long waitingSync, Progress progress) {

    private static final int OVERHEAD_BYTES = 512;

    /**
     * The timeouts and protocols from the member's latest JoinGroup request.
     *
     * @param protocols the supported protocols, most preferred first
     */
    record Settings(int rebalanceTimeoutMs, int sessionTimeoutMs, List<Protocol> protocols) {
    }

    /** How far a member has progressed through JoinGroup and SyncGroup. */
    enum Progress {
        /** It has never been in a generation, and may only learn its id from the response to its JoinGroup. */
        NEW,
        /** It has not sent SyncGroup in this generation. */
        UNSYNCED,
        /** It has. */
        SYNCED
    }

    /** A member without an assignment or a waiting request. */
    Member(String id, @Nullable String instanceId, ClientIdentity client, Settings settings) {
        this(id, instanceId, client, settings, BufferSlice.EMPTY, DecisionPoint.NO_REQUEST, DecisionPoint.NO_REQUEST,
                Progress.UNSYNCED);
    }

    Member with(Settings other) {
        return new Member(id, instanceId, client, other, assignment, waitingJoin, waitingSync, progress);
    }

    Member with(Progress other) {
        return new Member(id, instanceId, client, settings, assignment, waitingJoin, waitingSync, other);
    }

    Member withAssignment(BufferSlice other) {
        return new Member(id, instanceId, client, settings, other, waitingJoin, waitingSync, progress);
    }

    Member withWaitingJoin(long request) {
        return new Member(id, instanceId, client, settings, assignment, request, waitingSync, progress);
    }

    Member withWaitingSync(long request) {
        return new Member(id, instanceId, client, settings, assignment, waitingJoin, request, progress);
    }

    int rebalanceTimeoutMs() {
        return settings.rebalanceTimeoutMs;
    }

    int sessionTimeoutMs() {
        return settings.sessionTimeoutMs;
    }

    List<Protocol> protocols() {
        return settings.protocols;
    }

    boolean isJoining() {
        return waitingJoin != DecisionPoint.NO_REQUEST;
    }

    boolean isSyncing() {
        return waitingSync != DecisionPoint.NO_REQUEST;
    }

    boolean isSynced() {
        return progress == Progress.SYNCED;
    }

    /** An estimate of the heap that the member takes. */
    long sizeBytes() {
        return OVERHEAD_BYTES + StateBudget.sizeBytes(id) + StateBudget.sizeBytes(instanceId)
                + StateBudget.sizeBytes(client.id()) + assignment.lengthBytes() + Protocol.sizeBytes(protocols());
    }

    /** Whether the member has sent this metadata for a protocol. */
    boolean hasMetadata(@Nullable String protocol, BufferSlice metadata) {
        for (Protocol each : protocols()) {
            if (each.name().equals(protocol)) {
                return each.metadata().equals(metadata);
            }
        }
        return false;
    }

    /** The member's metadata for a protocol; empty if it does not support the protocol. */
    BufferSlice metadata(@Nullable String protocol) {
        for (Protocol each : protocols()) {
            if (each.name().equals(protocol)) {
                return each.metadata();
            }
        }
        return BufferSlice.EMPTY;
    }
}
