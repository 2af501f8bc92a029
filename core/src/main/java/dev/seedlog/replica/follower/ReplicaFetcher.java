package dev.seedlog.replica.follower;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.TombstoneExpiration;
import dev.seedlog.log.epoch.EpochEnd;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metric.Meter;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.extension.CompactedField;
import dev.seedlog.wire.extension.ExpiredField;
import dev.seedlog.wire.extension.GapsField;
import dev.seedlog.wire.frame.PeerConnector;
import dev.seedlog.wire.frame.ResponseHandler;
import dev.seedlog.wire.message.FetchRequest;
import dev.seedlog.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates partitions that this shard follows from one leader broker, like Kafka's ReplicaFetcherThread. It uses
 * one fetch session. Records are appended in the event loop iteration in which they arrive, and the next fetch is sent
 * from the new log end offsets at the end of that iteration.
 *
 * <p>One slow partition must not delay the others. A partition therefore leaves the session after an error, and while
 * it is being truncated, is throttled, or is slow to flush.
 *
 * <p>Invariants: at most one fetch is in flight, and a partition's response is applied only if its fetch offset has not
 * changed since the request.
 */
final class ReplicaFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);
    /**
     * The longest time that the next fetch waits for a partition's flush. The other partitions then continue without
     * the slow partition.
     */
    private static final long FLUSH_WAIT_NANOS = Nanos.ofMillis(100);

    private final ShardEnv env;
    private final FollowerSettings settings;
    private final LongSupplier brokerEpoch;
    private final LeaderConnection connection;
    private final OffsetLocator locator;
    private final FollowerSession session;
    private final ReconnectPolicy reconnects;
    private final FollowerThrottle throttle;
    private final BrokerTopicMetrics metrics;
    private final Meter requests;
    private final Meter fetchedBytes;
    private final Timer backoffTimer;
    private final Timer flushWaitTimer;
    private final Map<PartitionKey, FollowedPartition> partitions = new LinkedHashMap<>();
    /** The partitions whose position or state may have changed since the last fetch. */
    private final Set<PartitionKey> changed = new LinkedHashSet<>();
    /** The partitions that must apply the leader's offsets once the queued appends are written. */
    private final Set<FollowedPartition> touched = new LinkedHashSet<>();
    /** A reusable copy of {@code touched}, for iteration. */
    private final List<FollowedPartition> settling = new ArrayList<>();
    /** The partitions whose flush delays the next fetch, for at most {@link #FLUSH_WAIT_NANOS}. */
    private final Set<FollowedPartition> flushing = new LinkedHashSet<>();
    /** The partitions that are waiting to retry after an error. */
    private final Set<FollowedPartition> backingOff = new LinkedHashSet<>();
    /** Set while a fetch is waiting for its response. */
    private boolean inFlight;

    /**
     * @param brokerEpoch the broker epoch of this process (KIP-903)
     * @param throttle limits what all fetchers of the shard fetch
     * @param metrics counts the fetched bytes
     */
    ReplicaFetcher(ShardEnv env, PeerConnector connector, FollowerSettings settings, LongSupplier brokerEpoch,
            ReplicationThrottle throttle, BrokerTopicMetrics metrics, int leaderId) {
        this.metrics = metrics;
        this.requests = new Meter("requests", env.clock()::nanoTime);
        this.fetchedBytes = new Meter("bytes", env.clock()::nanoTime);
        this.env = env;
        this.settings = settings;
        this.brokerEpoch = brokerEpoch;
        FollowerRequests messages = new FollowerRequests(settings);
        this.connection = new LeaderConnection(env, connector, settings, leaderId);
        this.locator = new OffsetLocator(connection, messages, new Located());
        this.session = new FollowerSession(messages);
        this.reconnects = new ReconnectPolicy(env);
        this.throttle = new FollowerThrottle(throttle, env.timers());
        this.backoffTimer = env.timers().create("follower backoff", this::endBackoffs);
        // After the timer fires, endTurn() sends the fetch.
        this.flushWaitTimer = env.timers().create("follower flush", flushing::clear);
    }

    /** Sets the leader's address after a registration. */
    void leaderAt(HostPort address) {
        connection.leaderAt(address);
    }

    /** Adds a partition, replacing its entry from an earlier leader epoch. */
    void add(FollowedPartition partition) {
        PartitionKey key = PartitionKey.of(partition);
        FollowedPartition before = partitions.put(key, partition);
        if (before != null) {
            forget(before);
        }
        changed.add(key);
        touched.add(partition);
    }

    /** Removes a partition. */
    void remove(FollowedPartition partition) {
        PartitionKey key = PartitionKey.of(partition);
        if (partitions.remove(key, partition)) {
            forget(partition);
            changed.add(key);
        }
    }

    private void forget(FollowedPartition partition) {
        touched.remove(partition);
        flushing.remove(partition);
        backingOff.remove(partition);
        partition.repair().stopFetch();
        if (partition.state() != PartitionFetchState.FAILED) {
            partition.become(PartitionFetchState.FAILED);
        }
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    /**
     * Reports the fetch metrics under the name that Kafka would give the fetcher thread.
     *
     * @param eachPartition whether to report the lag of each partition
     */
    void report(MetricReport report, int fetcherId, int leader, boolean eachPartition) {
        String name = "ReplicaFetcherThread-" + fetcherId + "-" + leader;
        HostPort address = connection.address();
        if (address != null) {
            FetcherMetrics.reportLeader(report, name, address, requests, fetchedBytes);
        }
        if (eachPartition) {
            FetcherMetrics.reportLags(report, name, partitions.values());
        }
    }

    /** Stops permanently. */
    void stop() {
        new ArrayList<>(partitions.values()).forEach(this::remove);
        connection.stop();
        backoffTimer.stop();
        flushWaitTimer.stop();
        throttle.stop();
    }

    /** Called when a log's flushed offset has advanced. */
    void onFlushed(FollowedPartition partition) {
        if (!partition.isFlushing()) {
            flushing.remove(partition);
            changed.add(PartitionKey.of(partition));
        }
    }

    /** The truncation of a log is durable. */
    void onAppendable(FollowedPartition partition) {
        try {
            partition.onAppendable();
            touched.add(partition);
        } catch (LogDirectoryOffline e) {
            unusable(partition, e);
        }
    }

    /** See {@link RepairProgress#retry}. */
    void retryRepair(FollowedPartition partition) {
        if (partition.state() == PartitionFetchState.FETCHING) {
            partition.repair().retry();
        }
        changed.add(PartitionKey.of(partition));
    }

    /** See {@link LeaderConnection#closeIfStalled}. */
    void closeIfStalled() {
        connection.closeIfStalled();
    }

    /** Whether the leader is unreachable. If so, keeps trying to connect, even without partitions to fetch. */
    boolean pollUnreachable() {
        boolean isUnreachable = connection.isUnreachable();
        if (isUnreachable) {
            connection.connect();
        }
        return isUnreachable;
    }

    void onSpaceChanged() {
        session.repeatAll();
    }

    /** The log start offset has advanced. */
    void onStartMoved(FollowedPartition partition) {
        changed.add(PartitionKey.of(partition));
    }

    /** Sends the next fetch if none is in flight. Called after this event loop iteration's appends are written. */
    void endTurn() {
        // A disk error during the loop removes other partitions of the directory.
        settling.addAll(touched);
        touched.clear();
        for (FollowedPartition partition : settling) {
            if (partitions.get(PartitionKey.of(partition)) == partition) {
                applyLeaderOffsets(partition);
            }
        }
        settling.clear();
        if (inFlight || !flushing.isEmpty() || partitions.isEmpty() || !connection.isUsable()) {
            return;
        }
        if (reconnects.tryBegin()) {
            connection.openReplacement();
        }
        if (connection.tryReplace()) {
            session.replace(partitions.values());
        }
        throttle.holdBack(partitions, changed);
        FetchRequest request = session.next(brokerEpoch.getAsLong(), partitions, changed);
        if (request == null) {
            return;
        }
        inFlight = connection.send(Api.FETCH, request, Nanos.ofMillis(settings.waitMs()), new Receiver());
        if (inFlight) {
            requests.mark();
        } else {
            session.reset(partitions.values());
        }
    }

    private void applyLeaderOffsets(FollowedPartition partition) {
        changed.add(PartitionKey.of(partition));
        try {
            partition.applyLeaderOffsets();
        } catch (LogDirectoryOffline e) {
            unusable(partition, e);
            return;
        }
        if (partition.state() == PartitionFetchState.FETCHING && partition.isFlushing()) {
            if (flushing.isEmpty()) {
                flushWaitTimer.startIn(FLUSH_WAIT_NANOS);
            }
            flushing.add(partition);
        }
    }

    private void take(FetchResponse response) {
        reconnects.onResponse(response);
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            LOG.debug("A fetch failed: {}", error);
            session.reset(partitions.values());
            if (error != ErrorCode.FETCH_SESSION_ID_NOT_FOUND && error != ErrorCode.INVALID_FETCH_SESSION_EPOCH
                    && error != ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR) {
                connection.pause();
            }
            return;
        }
        takePartitions(response);
        session.responded(response.sessionId(), partitions.values());
    }

    private void takePartitions(FetchResponse response) {
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                FollowedPartition partition =
                        partitions.get(new PartitionKey(topic.topicId(), data.partitionIndex()));
                // A partition whose position has changed since the request is fetched again.
                if (partition != null && partition.isServedBySession()) {
                    takeOrFail(partition, data);
                }
            }
        }
    }

    private void takeOrFail(FollowedPartition partition, FetchResponse.PartitionData data) {
        try {
            take(partition, data);
        } catch (LogDirectoryOffline e) {
            unusable(partition, e);
        } catch (CorruptFileException e) {
            // The epoch's end offset cannot be located until the corrupt range has been identified.
            partition.log().corruption().suspect(e);
            LOG.warn("{}: {}", partition, e.getMessage());
            backOff(partition, String.valueOf(e.getMessage()));
        }
    }

    private void take(FollowedPartition partition, FetchResponse.PartitionData data) {
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        connection.onResult(error);
        changed.add(PartitionKey.of(partition));
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            locator.locate(partition);
        } else if (error == ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE) {
            locator.locateAfterUploaded(partition);
        } else if (error == ErrorCode.CORRUPT_MESSAGE && partition.repair().tryDefer(partition.log())) {
            touched.add(partition);
        } else if (error != ErrorCode.NONE) {
            fail(partition, error);
        } else if (!FollowerDiskSpace.tryTake(partition, data)) {
            // Only the leader's log start offset frees disk space. Its high watermark does not apply to a diverged log.
            boolean hasDiverged = data.divergingEpoch().endOffset() >= 0;
            partition.setLeaderOffsets(hasDiverged ? FollowedPartition.UNKNOWN : data.highWatermark(),
                    data.logStartOffset());
            touched.add(partition);
            backOff(partition, "its log directory is low on disk space");
        } else if (data.divergingEpoch().endOffset() >= 0) {
            env.probes().hit("replica.diverged");
            partition.truncate(new EpochEnd(data.divergingEpoch().epoch(), data.divergingEpoch().endOffset()),
                    data.logStartOffset());
            if (partition.state() == PartitionFetchState.FETCHING && !partition.movedInSession()) {
                backOff(partition, "diverged from the leader, which returned no truncation offset");
            }
        } else {
            append(partition, data);
        }
    }

    private void append(FollowedPartition partition, FetchResponse.PartitionData data) {
        partition.setLeaderOffsets(data.highWatermark(), data.logStartOffset());
        if (partition.isMissingProducerState()) {
            locator.locateProducers(partition);
            return;
        }
        if (partition.log().config().compacts() && !tryFollowCompaction(partition, data)) {
            return;
        }
        if (data.records() instanceof Payload.Bytes bytes && bytes.sizeBytes() > 0) {
            String problem = partition.append(bytes.slice(), gapsBelow(data));
            if (problem != null) {
                env.probes().report(LOG,
                        new ReplicaEvent.RejectedFetch(partition.log().partition(), partition.leaderEpoch(), problem));
                backOff(partition, problem);
                return;
            }
            throttle.took(partition, bytes.sizeBytes());
            metrics.fetched(partition.log().partition(), bytes.sizeBytes());
            fetchedBytes.mark(bytes.sizeBytes());
            rotate(partition);
        } else if (partition.repair().isActive()) {
            partition.append(BufferSlice.EMPTY, gapsBelow(data));
            if (partition.repair().isProbing() && partition.mayRepairBeAtLeadersEnd()) {
                // Either the leader is missing committed records, or it has withheld them, for example for a throttle.
                locator.locate(partition);
            }
        }
        touched.add(partition);
    }

    private static boolean tryFollowCompaction(FollowedPartition partition, FetchResponse.PartitionData data) {
        CompactedField compacted = CompactedField.in(data);
        ExpiredField expired = ExpiredField.in(data);
        return partition.tryFollowCompaction(
                compacted == null ? TombstoneExpiration.UNCOORDINATED : compacted.belowOffset(),
                expired == null ? 0 : expired.belowOffset());
    }

    private static long gapsBelow(FetchResponse.PartitionData data) {
        GapsField gaps = GapsField.in(data);
        return gaps == null ? FollowedPartition.GAPS_UNKNOWN : gaps.belowOffset();
    }

    /**
     * Moves a partition to the end of the request. Without a session the leader reads in request order, so the last
     * partitions would otherwise starve (KIP-74).
     */
    private void rotate(FollowedPartition partition) {
        if (!session.isOpen() && partitions.remove(PartitionKey.of(partition), partition)) {
            partitions.put(PartitionKey.of(partition), partition);
        }
    }

    private void fail(FollowedPartition partition, ErrorCode error) {
        if (error == ErrorCode.FENCED_LEADER_EPOCH) {
            // The partition has a newer leader epoch, which will arrive in a metadata update.
            partition.become(PartitionFetchState.FAILED);
        } else {
            backOff(partition, error.toString());
        }
    }

    private void backOff(FollowedPartition partition, String why) {
        LOG.debug("Partition {}: retrying after the backoff: {}", partition, why);
        // The partition is left out of fetches for replica.fetch.backoff.ms.
        partition.backOffUntil(env.clock().nanoTime() + settings.backoffNanos());
        backingOff.add(partition);
        changed.add(PartitionKey.of(partition));
        if (!backoffTimer.armed()) {
            backoffTimer.startIn(settings.backoffNanos());
        }
    }

    private void endBackoffs() {
        long now = env.clock().nanoTime();
        long next = Long.MAX_VALUE;
        for (FollowedPartition partition : new ArrayList<>(backingOff)) {
            long left = partition.retryAtNanos() - now;
            if (left <= 0) {
                backingOff.remove(partition);
                partition.become(PartitionFetchState.FETCHING);
                changed.add(PartitionKey.of(partition));
            } else {
                next = Math.min(next, left);
            }
        }
        if (next != Long.MAX_VALUE) {
            backoffTimer.startIn(next);
        }
    }

    private void unusable(FollowedPartition partition, LogDirectoryOffline problem) {
        env.probes().report(LOG, new ReplicaEvent.StoppedFetching(partition.log().partition(), partition.leaderEpoch(),
                problem.getMessage()));
        if (partition.state() != PartitionFetchState.FAILED) {
            partition.become(PartitionFetchState.FAILED);
        }
        changed.add(PartitionKey.of(partition));
    }

    /** Handles the Fetch response. */
    private final class Receiver implements ResponseHandler {
        @Override
        public void onResponse(WireReader body, short version) {
            inFlight = false;
            connection.onFetched();
            take(FetchResponse.read(body, version));
        }

        @Override
        public void onInterimResponse(WireReader body, short version) {
            env.probes().hit("replica.interim-response");
            takePartitions(FetchResponse.read(body, version));
        }

        @Override
        public void onLost(CloseReason why) {
            inFlight = false;
            session.reset(partitions.values());
        }
    }

    /** Handles the results of the {@link OffsetLocator}. */
    private final class Located implements OffsetLocator.Listener {
        @Override
        public void onLocated(FollowedPartition partition) {
            // The follower's log was out of its leader's range, and was truncated or emptied.
            env.probes().hit("replica.located");
            changed.add(PartitionKey.of(partition));
        }

        @Override
        public void onNotLocated(FollowedPartition partition, ErrorCode error) {
            fail(partition, error);
        }

        @Override
        public void onUnusable(FollowedPartition partition, LogDirectoryOffline problem) {
            unusable(partition, problem);
        }
    }
}
