package dev.seedlog.replica.fetch;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.replica.served.ServedPartition;
import dev.seedlog.replica.served.Waiter;
import dev.seedlog.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fetch from its request to its response.
 * <ol>
 * <li>The {@link FetchSession} returns the partitions to read: those in the request, and those of earlier requests that
 * may have changed.
 * <li>Each shard reads its partitions: this one with {@link PartitionReader}, others after a message. Leaders record a
 * follower's offsets before they read.
 * <li>The fetch is complete when all shards have read and there are min_bytes of records, or when a partition has an
 * error or another urgent result. Otherwise it waits. When a partition changes, its shard reads again.
 * <li>After max_wait_ms, the fetch completes with the records so far.
 * <li>The records are limited to max_bytes, in the session's order. The first batch is always returned whole, so that a
 * client with a small limit can continue.
 * </ol>
 *
 * <p>Each read of a partition takes a current grant. A later request may add partitions to the session while this one
 * waits, and the ACLs may change.
 *
 * <p>Records that are not in memory are prefetched by another thread. A fetch with fewer than min_bytes waits for the
 * disk for at least {@link #COLD_WAIT_MS}, and for an object store for at least {@code remote.fetch.max.wait.ms}.
 */
public final class PendingFetch implements Waiter {

    /** The minimum wait for a cold disk read, even with max_wait_ms=0. */
    static final int COLD_WAIT_MS = 100;

    private final PartitionReader partitions;
    private final OtherShards shards;
    private final Timers timers;
    private final FetchSession session;
    private final boolean incremental;
    private final FetchReader reader;
    private final int maxBytes;
    private final int minBytes;
    private final int maxWaitMs;
    private final Receiver receiver;
    private List<OtherShard> others = List.of();
    private int missingResults;
    private long otherShardsNanos;
    private @Nullable Timer wait;
    @LateInit
    private Rereads rereads;
    private boolean reading;
    private boolean done;

    /** Receives the result of a fetch. */
    public interface Receiver {

        /**
         * The fetch is complete.
         *
         * @param found the partitions of the response, in order, with their records
         * @param otherShardsNanos the time that other shards have read
         */
        void onComplete(List<FetchedPartition> found, long otherShardsNanos);

        /** The fetch has met an unexpected exception after its first turn. The receiver abandons it. */
        void onFailure(Throwable cause);
    }

    /**
     * Creates a fetch that has just arrived.
     *
     * @param maxBytes the size limit of the records in the response; one larger batch is allowed
     */
    public PendingFetch(PartitionReader partitions, OtherShards shards, Timers timers, FetchSession session,
            FetchRequest request, FetchReader reader, int maxBytes, Receiver receiver) {
        this.partitions = partitions;
        this.shards = shards;
        this.timers = timers;
        this.session = session;
        this.incremental = session.isIncremental();
        this.reader = reader;
        this.maxBytes = maxBytes;
        // The response cannot reach a higher min_bytes than its size limit.
        this.minBytes = Math.min(request.minBytes(), maxBytes);
        this.maxWaitMs = request.maxWaitMs();
        this.receiver = receiver;
    }

    /**
     * Reads for the first time.
     *
     * @return true if the fetch is complete
     */
    public boolean begin() {
        session.setReader(reader, partitions.acls());
        if (shards.count() > 1) {
            askOthers();
        }
        ShardFetchResult own = partitions.readFirst(ownRequest());
        if (missingResults > 0) {
            own.release();
        } else {
            completeOrWait(own);
        }
        return done;
    }

    /** Drops the fetch, because the client has disconnected. */
    public void abandon() {
        if (!done) {
            end();
            session.responded(this);
            others.forEach(OtherShard::release);
        }
    }

    /** Called when every shard has returned a result. */
    private void completeOrWait(ShardFetchResult own) {
        if (isEnough(own) || wait == null && !beginToWait(own)) {
            complete(own);
            return;
        }
        own.release();
        for (FetchedPartition partition : own.partitions()) {
            partition.requested().watch(partition.served(), session);
            if (!mustReturn(partition)) {
                restIfRead(partition);
            }
        }
    }

    private boolean beginToWait(ShardFetchResult own) {
        int waitMs = Math.max(coldWaitMs(own), maxWaitMs);
        if (waitMs <= 0 || session.size() == 0) {
            return false;
        }
        wait = timers.create("fetch", () -> {
            partitions.expired(reader);
            resume(true);
        });
        wait.startIn(Nanos.ofMillis(waitMs));
        rereads = new Rereads(timers, () -> resume(false));
        session.await(this);
        return true;
    }

    private ShardFetchRequest ownRequest() {
        List<SessionPartition> own = session.active();
        if (!others.isEmpty()) {
            own.removeIf(SessionPartition::isElsewhere);
        }
        return new ShardFetchRequest(own, reader, maxBytes, minBytes, maxWaitMs > 0);
    }

    private ShardFetchResult readAgain() {
        reading = true;
        ShardFetchResult own = partitions.readAgain(ownRequest());
        reading = false;
        return own;
    }

    @Override
    public void moved(ServedPartition partition) {
        // A read can take a directory offline, which ends leader epochs. The read itself reports the error.
        if (!reading) {
            rereads.request();
        }
    }

    /** Reads again in a later turn. */
    private void resume(boolean hasExpired) {
        try {
            if (hasExpired) {
                complete(readAgain());
            } else {
                completeOrWait(readAgain());
            }
        } catch (RuntimeException | StackOverflowError e) {
            receiver.onFailure(e);
        }
    }

    @Override
    public boolean done() {
        return done;
    }

    private boolean isEnough(ShardFetchResult own) {
        boolean urgent = own.isUrgent();
        long sizeBytes = own.sizeBytes();
        for (OtherShard other : others) {
            urgent |= requireNonNull(other.newest).isUrgent();
            sizeBytes += other.newest.sizeBytes();
        }
        return urgent || sizeBytes >= minBytes;
    }

    private int coldWaitMs(ShardFetchResult own) {
        int waitMs = own.coldWaitMs();
        for (OtherShard other : others) {
            waitMs = Math.max(waitMs, requireNonNull(other.newest).coldWaitMs());
        }
        return waitMs;
    }

    private void complete(ShardFetchResult own) {
        end();
        partitions.countRead(reader, own);
        List<FetchedPartition> found = others.isEmpty() ? own.partitions() : inOrder(own);
        limitBytes(found);
        partitions.countSent(reader, found);
        List<FetchedPartition> returned = new ArrayList<>(found.size());
        for (FetchedPartition partition : found) {
            if (mustReturn(partition)) {
                session.recordResponse(partition);
                returned.add(partition);
            }
            restIfRead(partition);
        }
        session.responded(this);
        receiver.onComplete(returned, otherShardsNanos);
    }

    private boolean mustReturn(FetchedPartition found) {
        return !incremental || found.isInResponse();
    }

    private void restIfRead(FetchedPartition found) {
        if (partitions.canBeIdle(reader, found)) {
            session.setIdle(found, reader);
        }
    }

    private void end() {
        done = true;
        if (wait != null) {
            wait.stop();
            rereads.stop();
        }
        others.forEach(OtherShard::cancel);
    }

    /** Removes records that exceed max_bytes, or were truncated since they were read. */
    private void limitBytes(List<FetchedPartition> found) {
        long bytesLeft = Long.MAX_VALUE;
        for (FetchedPartition partition : found) {
            int sizeBytes = partition.sizeBytes();
            if (sizeBytes == 0) {
                continue;
            }
            boolean first = bytesLeft == Long.MAX_VALUE;
            if (partition.isValid() && (first || sizeBytes <= Math.min(bytesLeft, partition.maxBytes()))) {
                bytesLeft = (first ? maxBytes : bytesLeft) - sizeBytes;
            } else {
                partition.dropRecords();
            }
        }
    }

    private List<FetchedPartition> inOrder(ShardFetchResult own) {
        List<FetchedPartition> found = new ArrayList<>(own.partitions());
        for (OtherShard other : others) {
            requireNonNull(other.newest).partitions()
                    .forEach(partition -> found.add(partitions.ifStillGranted(reader, partition)));
        }
        found.sort(Comparator.comparingLong(partition -> partition.requested().place()));
        return found;
    }

    private void askOthers() {
        OtherShard[] byNumber = new OtherShard[shards.count()];
        others = new ArrayList<>();
        for (SessionPartition partition : session.active()) {
            int owner = shards.ownerOf(partition.target());
            partition.elsewhere(owner != OtherShards.HERE);
            if (partition.isElsewhere()) {
                if (byNumber[owner] == null) {
                    byNumber[owner] = new OtherShard(owner);
                    others.add(byNumber[owner]);
                }
                byNumber[owner].owned.add(partition);
            }
        }
        missingResults = others.size();
        others.forEach(OtherShard::ask);
    }

    /** Another shard that owns some of the partitions. */
    private final class OtherShard {
        private final int number;
        private final List<SessionPartition> owned = new ArrayList<>();
        private long id;
        /** Null until the first result. */
        private @Nullable ShardFetchResult newest;

        private OtherShard(int number) {
            this.number = number;
        }

        private void ask() {
            id = shards.fetch(number, new ShardFetchRequest(owned, reader, maxBytes, minBytes, maxWaitMs > 0).copy(),
                    this::onResult);
        }

        private void onResult(ShardFetchResult result) {
            missingResults -= newest == null ? 1 : 0;
            release();
            newest = result;
            otherShardsNanos += result.workNanos();
            result.isOf(owned);
            if (missingResults == 0) {
                resume(false);
            }
        }

        private void cancel() {
            if (newest == null || newest.hasMore()) {
                shards.cancel(number, id);
            }
        }

        private void release() {
            if (newest != null) {
                newest.release();
            }
        }
    }
}
