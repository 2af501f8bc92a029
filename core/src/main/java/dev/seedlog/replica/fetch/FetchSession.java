package dev.seedlog.replica.fetch;

import dev.seedlog.metadata.security.AclsImage;
import dev.seedlog.request.Principal;
import dev.seedlog.wire.message.FetchRequest;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An incremental fetch session (KIP-227). Requests list only the partitions whose fetch position has changed, and
 * responses list only the partitions with new data. A sessionless fetch uses a temporary session.
 *
 * <p>The session lives on the shard that serves the client's connection, and holds the fetch positions of all
 * partitions. Each shard watches the partitions that it owns in a {@link SessionPart}. Messages to the other shards are
 * incremental too: a {@link CrossShardSession} sends only what has changed.
 */
public final class FetchSession {

    /** The session id for a sessionless fetch, whose state is discarded after one request. */
    public static final int NOT_KEPT = 0;

    /** The estimated memory of a partition in a session, or in a fetch that waits. */
    private static final int PARTITION_BYTES = 512;

    private final Principal owner;
    private final boolean byTopicId;
    private final boolean ofFollower;
    private final long createdNanos;
    private final SessionPart part = new SessionPart();
    /** The proxies for this session's state on other shards, by shard number. */
    private final SortedMap<Integer, CrossShardSession> remotes = new TreeMap<>();
    private int remotePartitions;
    private int id = NOT_KEPT;
    private long memoryBytes;
    private long lastPlace;
    private int epoch = 1;
    private boolean incremental;
    /** The ACLs at the last request. */
    private @Nullable AclsImage acls;

    FetchSession(Principal owner, boolean byTopicId, boolean ofFollower, long nowNanos) {
        this.owner = owner;
        this.byTopicId = byTopicId;
        this.ofFollower = ofFollower;
        this.createdNanos = nowNanos;
        part.onFetch(nowNanos);
    }

    /** The session id in the response; 0 without a session. */
    public int id() {
        return id;
    }

    /** Keeps the session for the next request. */
    void keep(int newId) {
        id = newId;
    }

    /** Whether the next response only contains changes. */
    boolean isIncremental() {
        return incremental;
    }

    /** The epoch that the next request must have. */
    int epoch() {
        return epoch;
    }

    /** The order for the latest request. */
    FetchOrder order() {
        return ofFollower && epoch % 2 == 0 ? FetchOrder.IN_SYNC_FIRST : FetchOrder.ROTATION;
    }

    boolean belongsTo(Principal principal) {
        return owner.isSameUser(principal);
    }

    boolean byTopicId() {
        return byTopicId;
    }

    boolean ofFollower() {
        return ofFollower;
    }

    long createdNanos() {
        return createdNanos;
    }

    /** The partitions on this shard. */
    SessionPart part() {
        return part;
    }

    long lastFetchNanos() {
        return part.lastFetchNanos();
    }

    int size() {
        return part.size();
    }

    /** The estimated memory of the partitions. */
    long memoryBytes() {
        return memoryBytes;
    }

    /**
     * The estimated memory for one request in this session. All partitions on other shards are assumed to be active.
     */
    public long requestMemoryBytes() {
        return (long) PARTITION_BYTES * Math.min(size(), part.activeCount() + remotePartitions);
    }

    /** Whether all partitions belong to a single other shard, and no third shard has been involved. */
    public boolean isOfOneOtherShard() {
        return remotes.size() == 1 && remotePartitions == size();
    }

    private static long bytesOf(FetchTarget target) {
        return PARTITION_BYTES + (target.topic() == null ? 0 : Character.BYTES * target.topic().length());
    }

    /** Whether a request waits for new data. */
    boolean isAwaited() {
        return part.isAwaited();
    }

    void used(long nowNanos) {
        part.onFetch(nowNanos);
        incremental = true;
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    void put(FetchTarget target, FetchRequest.FetchPartition wanted) {
        SessionPartition partition = part.find(target);
        if (partition == null) {
            part.add(target, wanted, ++lastPlace);
            memoryBytes += bytesOf(target);
        } else {
            partition.want(wanted);
            part.wake(partition);
        }
    }

    void forget(FetchTarget target) {
        SessionPartition forgotten = part.remove(target);
        if (forgotten == null) {
            return;
        }
        memoryBytes -= bytesOf(target);
        CrossShardSession remote = forgotten.remote();
        if (remote != null) {
            remotePartitions--;
            remote.forget(target);
        }
    }

    /** Closes the session. No shard watches its partitions any longer. */
    void end() {
        remotes.values().forEach(CrossShardSession::end);
        remotes.clear();
        part.end();
        id = NOT_KEPT;
        memoryBytes = 0;
    }

    /** Sets the sender and the current ACLs. If either has changed, all partitions become active. */
    void setReader(FetchReader reader, AclsImage newAcls) {
        part.setReader(reader);
        if (acls != null && newAcls != acls) {
            part.wakeAll();
        }
        acls = newAcls;
    }

    /** Hands each active partition that another shard owns to that shard's proxy, and returns all proxies. */
    Collection<CrossShardSession> distribute(OtherShards shards) {
        for (SessionPartition partition : part.active()) {
            CrossShardSession remote = remoteOf(partition, shards);
            if (remote != null) {
                remote.change(partition.position());
                part.deactivate(partition);
            }
        }
        return remotes.values();
    }

    /**
     * Finds the proxy for the owning shard; null for this shard. An unknown topic id is handled here until it appears
     * in the metadata. After that, the owner never changes.
     */
    private @Nullable CrossShardSession remoteOf(SessionPartition partition, OtherShards shards) {
        int owner = partition.isElsewhere() ? OtherShards.HERE : shards.ownerOf(partition.target());
        if (owner != OtherShards.HERE) {
            partition.leaveTo(remotes.computeIfAbsent(owner, shard -> new CrossShardSession(this, shards, shard)));
            remotePartitions++;
        }
        return partition.remote();
    }

    /**
     * Records what a response contained. A partition that returned records moves to the end of the read order, to
     * prevent starvation. A partition on another shard becomes active, so that the next fetch updates that shard.
     */
    void recordResponse(FetchedPartition found) {
        SessionPartition partition = found.requested();
        partition.recordResponse(found.highWatermark(), found.logStartOffset());
        if (id != NOT_KEPT && (found.sizeBytes() > 0 || partition.isElsewhere()) && part.contains(partition)) {
            part.moveTo(partition, found.sizeBytes() > 0 ? ++lastPlace : partition.place());
        }
    }
}
