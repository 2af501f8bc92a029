package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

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
 * partitions. Each shard watches the partitions that it owns in a {@link ShardSessionState}. Messages to the other
 * shards are incremental too: a {@link CrossShardSession} sends only what has changed.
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
    private final ShardSessionState part = new ShardSessionState();
    /** The proxies for this session's state on other shards, by shard number. */
    private final SortedMap<Integer, CrossShardSession> proxies = new TreeMap<>();
    private int delegatedPartitions;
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
        if (ofFollower && epoch % 2 == 0) {
            return FetchOrder.IN_SYNC_FIRST;
        }
        return id == NOT_KEPT ? FetchOrder.REQUEST : FetchOrder.ROTATION;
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
    ShardSessionState part() {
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
        return (long) PARTITION_BYTES * Math.min(size(), part.activeCount() + delegatedPartitions);
    }

    /** Whether all partitions belong to a single other shard, and no third shard has been involved. */
    public boolean isOfOneOtherShard() {
        return proxies.size() == 1 && delegatedPartitions == size();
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
        if (forgotten.isElsewhere()) {
            delegatedPartitions--;
            proxyOf(forgotten).forget(target);
        }
    }

    private CrossShardSession proxyOf(SessionPartition partition) {
        return requireNonNull(proxies.get(partition.otherShard()));
    }

    /** Closes the session. No shard watches its partitions any longer. */
    void end() {
        proxies.values().forEach(CrossShardSession::end);
        proxies.clear();
        part.end();
        id = NOT_KEPT;
        memoryBytes = 0;
    }

    /** Sets the sender and the current ACLs. If either has changed, all partitions become active. */
    void setSender(FetchSender sender, AclsImage newAcls) {
        part.setSender(sender);
        if (acls != null && newAcls != acls) {
            part.wakeAll();
        }
        acls = newAcls;
    }

    /** Hands each active partition that another shard owns to that shard's proxy, and returns all proxies. */
    Collection<CrossShardSession> distribute(OtherShards shards) {
        for (SessionPartition partition : part.active()) {
            if (!partition.isElsewhere()) {
                findOwner(partition, shards);
            }
            if (partition.isElsewhere()) {
                proxyOf(partition).change(partition.position());
                part.deactivate(partition);
            }
        }
        return proxies.values();
    }

    /**
     * Delegates a partition if another shard owns it. An unknown topic id is handled here until it appears in the
     * metadata. After that, the owner never changes.
     */
    private void findOwner(SessionPartition partition, OtherShards shards) {
        int owner = shards.ownerOf(partition.target());
        if (owner != OtherShards.HERE) {
            proxies.computeIfAbsent(owner, shard -> new CrossShardSession(this, shards, shard));
            partition.delegateTo(owner);
            delegatedPartitions++;
        }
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
