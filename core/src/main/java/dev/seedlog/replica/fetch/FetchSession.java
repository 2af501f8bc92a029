package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metadata.AclsImage;
import dev.seedlog.replica.leader.FollowerLiveness;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.request.Principal;
import dev.seedlog.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A fetch session (KIP-227): a request contains the partitions whose position changed, a response those with new data.
 * A fetch without a session has a temporary one.
 *
 * <p>A partition is idle if the client has everything in it. It is not read again until it changes. So the cost of a
 * fetch depends on the changes, not on the number of partitions.
 *
 * <p>Invariant: each partition is either active, or watched for changes.
 */
public final class FetchSession implements FollowerLiveness, Waiter {

    private static final int NOT_KEPT = 0;
    /** The estimated memory of a partition in a session, or in a fetch that waits. */
    private static final int PARTITION_BYTES = 512;

    private final Principal owner;
    private final boolean byTopicId;
    private final boolean ofFollower;
    private final long createdNanos;
    private final Consumer<SessionPartition> onMoved = this::wake;
    private final Map<FetchTarget, SessionPartition> partitions = new LinkedHashMap<>();
    /** The active partitions, in the order in which they are read. */
    private final SortedMap<Long, SessionPartition> active = new TreeMap<>();
    private int id = NOT_KEPT;
    private long memoryBytes;
    private long lastPlace;
    private long lastUsedNanos;
    private int epoch = 1;
    private boolean incremental;
    private @Nullable FetchReader reader;
    /** The ACLs at the last request. */
    private @Nullable AclsImage acls;
    /** The requests that wait for new data. There may be several, if the client does not wait for the response. */
    private final List<Waiter> waiting = new ArrayList<>(1);

    FetchSession(Principal owner, boolean byTopicId, boolean ofFollower, long nowNanos) {
        this.owner = owner;
        this.byTopicId = byTopicId;
        this.ofFollower = ofFollower;
        this.createdNanos = nowNanos;
        this.lastUsedNanos = nowNanos;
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

    @Override
    public long lastFetchNanos() {
        return lastUsedNanos;
    }

    int size() {
        return partitions.size();
    }

    /** The estimated memory of the partitions. */
    long memoryBytes() {
        return memoryBytes;
    }

    /** The estimated memory of a request on this session. It reads all active partitions, whichever it names. */
    public long requestMemoryBytes() {
        return (long) PARTITION_BYTES * active.size();
    }

    private static long bytesOf(FetchTarget target) {
        return PARTITION_BYTES + (target.topic() == null ? 0 : Character.BYTES * target.topic().length());
    }

    /** Whether a request waits for new data. */
    boolean isAwaited() {
        return !waiting.isEmpty();
    }

    void used(long nowNanos) {
        lastUsedNanos = nowNanos;
        incremental = true;
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    void put(FetchTarget target, FetchRequest.FetchPartition wanted) {
        SessionPartition partition = partitions.get(target);
        if (partition == null) {
            partition = new SessionPartition(target, wanted, onMoved);
            partition.place(++lastPlace);
            partitions.put(target, partition);
            memoryBytes += bytesOf(target);
        } else {
            partition.want(wanted);
        }
        wake(partition);
    }

    void forget(FetchTarget target) {
        SessionPartition forgotten = partitions.remove(target);
        if (forgotten != null) {
            memoryBytes -= bytesOf(target);
            forgotten.unwatch();
            active.remove(forgotten.place());
        }
    }

    /** Closes the session and stops watching its partitions. */
    void end() {
        id = NOT_KEPT;
        partitions.values().forEach(SessionPartition::unwatch);
        partitions.clear();
        memoryBytes = 0;
        active.clear();
        waiting.clear();
    }

    /** The partitions to read, in order. */
    List<SessionPartition> active() {
        return new ArrayList<>(active.values());
    }

    /**
     * Records what a response contained. A partition with records moves to the end of the order, so that none starves.
     */
    void recordResponse(FetchedPartition found) {
        SessionPartition partition = found.requested();
        partition.recordResponse(found.highWatermark(), found.logStartOffset());
        if (id != NOT_KEPT && found.sizeBytes() > 0 && partitions.get(partition.target()) == partition) {
            boolean atRest = active.remove(partition.place()) == null;
            partition.place(++lastPlace);
            if (!atRest) {
                active.put(partition.place(), partition);
            }
        }
    }

    /** Sets the sender and the current ACLs. If either has changed, all partitions become active. */
    void setReader(FetchReader newReader, AclsImage newAcls) {
        if (reader != null && (newAcls != acls || !newReader.equals(reader))) {
            partitions.values().forEach(this::wake);
        }
        reader = newReader;
        acls = newAcls;
    }

    /** Marks a partition as active, because it has changed. */
    void wake(SessionPartition partition) {
        active.put(partition.place(), partition);
    }

    /**
     * Marks a partition as idle: no fetch reads it until it changes. The result of an earlier request does not count
     * if a later one has changed the sender or removed the partition.
     */
    void setIdle(FetchedPartition found, FetchReader readBy) {
        SessionPartition partition = found.requested();
        if (id != NOT_KEPT && (readBy == reader || readBy.equals(reader))
                && partitions.get(partition.target()) == partition) {
            partition.watch(found.served(), this);
            if (!partition.isWatched()) {
                throw new IllegalStateException("an idle partition is not watched, so its new records are never read");
            }
            active.remove(partition.place());
            if (requireNonNull(reader).isFollower()) {
                ((PartitionLeader) found.requireServed()).setIdle(reader.brokerId(), this);
            }
        }
    }

    /** Adds a request that waits for new data. */
    void await(Waiter request) {
        waiting.add(request);
    }

    /** Removes a request that is complete. Without waiting requests, only idle partitions are watched. */
    void responded(Waiter request) {
        waiting.remove(request);
        if (waiting.isEmpty()) {
            active.values().forEach(SessionPartition::unwatch);
        }
    }

    /**
     * A request that completes here removes itself from the list, except the last one, which is done and still in it.
     * Its response may close the connection, which removes further requests.
     */
    @Override
    public void moved(ServedPartition partition) {
        for (int i = waiting.size() - 1; i >= 0; i--) {
            if (i < waiting.size() && !waiting.get(i).done()) {
                waiting.get(i).moved(partition);
            }
        }
    }

    /** Each {@link SessionPartition} removes its own watch. */
    @Override
    public boolean done() {
        return false;
    }
}
