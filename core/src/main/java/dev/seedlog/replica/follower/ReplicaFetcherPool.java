package dev.seedlog.replica.follower;

import dev.seedlog.base.HeapBudget;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.metrics.BrokerTopicMetrics;
import dev.seedlog.replica.throttle.ReplicationThrottle;
import dev.seedlog.wire.frame.FrameBuffers;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Manages replication for a shard's follower partitions, with one fetcher for each leader (Kafka's
 * ReplicaFetcherManager).
 */
public final class ReplicaFetcherPool implements ReplicaFetcherManager {

    private static final int RESPONSES_IN_MEMORY = 4;
    /** How long a stalled response may hold memory that other leaders' responses are waiting for. */
    private static final long STALL_NANOS = Nanos.ofSeconds(1);

    /** A followed partition and its fetcher. */
    private record Followed(FollowedPartition partition, ReplicaFetcher fetcher) {
    }

    private final ShardEnv env;
    private final FrameBuffers buffers;
    private final Timer stallCheck;
    private final FollowerSettings settings;
    private final LongSupplier brokerEpoch;
    private final ReplicationThrottle throttle;
    private final BrokerTopicMetrics metrics;
    private final UnreachableLeaders unreachable;
    private final Map<Integer, ReplicaFetcher> byLeader = new TreeMap<>();
    private final Map<Integer, HostPort> addresses = new TreeMap<>();
    private final Map<PartitionLog, Followed> byLog = new LinkedHashMap<>();

    /**
     * @param brokerEpoch returns the broker epoch of this process
     * @param throttle limits what is fetched
     * @param metrics counts what is fetched
     */
    public ReplicaFetcherPool(ShardEnv env, FollowerSettings settings, LongSupplier brokerEpoch,
            ReplicationThrottle throttle, BrokerTopicMetrics metrics, UnreachableLeaders unreachable) {
        this.unreachable = unreachable;
        this.metrics = metrics;
        this.throttle = throttle;
        this.env = env;
        this.buffers = new FrameBuffers(Math.min((long) RESPONSES_IN_MEMORY * settings.responseMaxBytes(),
                env.shards().partOf(HeapBudget.FOLLOWERS)), env.timers()).withinBudgetOf(env.shards())
                .limitLargeFrames(env.shards());
        this.stallCheck = env.timers().create("stalled responses", this::closeStalled);
        this.settings = settings;
        this.brokerEpoch = brokerEpoch;
    }

    @Override
    public void brokerAt(int brokerId, HostPort address) {
        addresses.put(brokerId, address);
        // Resolve the name in advance, in case the broker becomes a leader during a DNS outage.
        env.network().findAddresses(address.host(), found -> {});
        ReplicaFetcher fetcher = byLeader.get(brokerId);
        if (fetcher != null) {
            fetcher.leaderAt(address);
        }
    }

    @Override
    public void follow(int leader, Uuid topicId, PartitionLog log, int leaderEpoch, boolean inSync) {
        unfollow(log);
        FollowedPartition partition = new FollowedPartition(topicId, log, leaderEpoch, inSync);
        ReplicaFetcher fetcher = byLeader.get(leader);
        if (fetcher == null) {
            fetcher = new ReplicaFetcher(env, buffers, settings, brokerEpoch, throttle, metrics, leader);
            byLeader.put(leader, fetcher);
            HostPort address = addresses.get(leader);
            if (address != null) {
                fetcher.leaderAt(address);
            }
        }
        fetcher.add(partition);
        byLog.put(log, new Followed(partition, fetcher));
    }

    @Override
    public int epochOf(PartitionLog log) {
        Followed followed = byLog.get(log);
        return followed == null ? NO_EPOCH : followed.partition.leaderEpoch();
    }

    @Override
    public long refetchOffset(PartitionLog log) {
        Followed followed = byLog.get(log);
        return followed == null || followed.partition.state() != PartitionFetchState.FETCHING ? NO_OFFSET
                : followed.partition.repair().refetchOffset();
    }

    @Override
    public boolean isRepairDeferred(PartitionLog log) {
        Followed followed = byLog.get(log);
        return followed != null && followed.partition.repair().isDeferred();
    }

    @Override
    public void retryRepair(PartitionLog log) {
        Followed followed = byLog.get(log);
        if (followed != null) {
            followed.fetcher.retryRepair(followed.partition);
        }
    }

    @Override
    public void onSpaceChanged() {
        byLeader.values().forEach(ReplicaFetcher::onSpaceChanged);
    }

    @Override
    public void unfollow(PartitionLog log) {
        Followed followed = byLog.remove(log);
        if (followed != null) {
            followed.fetcher.remove(followed.partition);
        }
    }

    @Override
    public void onFlushed(PartitionLog log) {
        Followed followed = byLog.get(log);
        if (followed != null) {
            followed.fetcher.onFlushed(followed.partition);
        }
    }

    @Override
    public void onAppendable(PartitionLog log) {
        Followed followed = byLog.get(log);
        if (followed != null) {
            followed.fetcher.onAppendable(followed.partition);
        }
    }

    @Override
    public void onStartMoved(PartitionLog log) {
        Followed followed = byLog.get(log);
        if (followed != null) {
            followed.fetcher.onStartMoved(followed.partition);
        }
    }

    @Override
    public void endTurn() {
        buffers.endTurn();
        if (buffers.isContended() && !stallCheck.armed()) {
            stallCheck.startIn(STALL_NANOS);
        }
        boolean idle = false;
        for (Map.Entry<Integer, ReplicaFetcher> entry : byLeader.entrySet()) {
            ReplicaFetcher fetcher = entry.getValue();
            fetcher.endTurn();
            unreachable.update(entry.getKey(), fetcher.pollUnreachable());
            idle |= fetcher.isEmpty();
        }
        if (idle) {
            // An unreachable former leader is still probed, so that it does not get its partitions back too early.
            byLeader.entrySet().removeIf(entry -> !unreachable.contains(entry.getKey())
                    && stopIfEmpty(entry.getValue()));
        }
    }

    private void closeStalled() {
        if (buffers.isContended()) {
            byLeader.values().forEach(ReplicaFetcher::closeIfStalled);
        }
    }

    /** Stops a fetcher without partitions. */
    private static boolean stopIfEmpty(ReplicaFetcher fetcher) {
        if (fetcher.isEmpty()) {
            fetcher.stop();
        }
        return fetcher.isEmpty();
    }

    @Override
    public void report(MetricReport report, boolean eachPartition) {
        long maxLag = 0;
        long failed = 0;
        for (Followed followed : byLog.values()) {
            maxLag = Math.max(maxLag, followed.partition.lag());
            failed += followed.partition.state() == PartitionFetchState.FAILED ? 1 : 0;
        }
        byLeader.forEach((leader, fetcher) -> fetcher.report(report, leader, eachPartition));
        FetcherMetrics.report(report, "ReplicaFetcherManager", "Replica", maxLag, failed);
    }

    @Override
    public void stop() {
        stallCheck.stop();
        byLog.clear();
        byLeader.values().forEach(ReplicaFetcher::stop);
        byLeader.clear();
    }
}
