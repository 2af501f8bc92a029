package dev.seedlog.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Clock;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.QuarantineReason;
import dev.seedlog.metadata.BalancerImage;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ClusterMinIsr;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.leader.BrokerRegistrations;
import dev.seedlog.replica.leader.LeaderAppender;
import dev.seedlog.replica.leader.LeaderContext;
import dev.seedlog.replica.metrics.IsrMeters;
import dev.seedlog.replica.storage.LogDirectories;
import dev.seedlog.replica.storage.PartitionOwners;
import dev.seedlog.replica.storage.StartupLogLoader;
import dev.seedlog.replica.storage.TopicConfigs;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages the replicas on one shard of a broker, like Kafka's ReplicaManager. It has two jobs.
 *
 * <p>First, it keeps the local replicas consistent with the cluster metadata. {@link #apply} creates and deletes
 * replicas, {@link ReplicaLogOpener} opens their logs, and {@link ReplicaRoles} makes them leaders or followers.
 *
 * <p>Second, it batches the work of each event loop iteration (a "turn" in the code). Request handlers only queue their
 * appends. {@link #endTurn} writes the appends, advances high watermarks, completes waiting requests, and finally sends
 * follower fetches and controller requests. For example, a follower's next fetch acknowledges the records that it has
 * just received, so the fetch is sent only after those records are written.
 *
 * <p>Invariant: queued appends are written before a metadata change is applied, so a role change never overtakes an
 * accepted append. All methods run on the shard's thread.
 */
public final class ReplicaManager implements PartitionLog.Listener, BrokerRegistrations {

    private final int brokerId;
    private final LogDirectories directories;
    private final TopicConfigs configs;
    private final Clock clock;
    private final LeaderAppender appender;
    private final IsrMeters isrChanges;
    private final PartitionOwners owners;
    private final Map<Uuid, ReplicaTopic> byId = new LinkedHashMap<>();
    private final Map<String, ReplicaTopic> byName = new LinkedHashMap<>();
    /** The replicas that have an open log. */
    private final Map<PartitionLog, Replica> byLog = new LinkedHashMap<>();
    /** The replicas whose log or high watermark has changed, and whose waiting requests must be checked. */
    private final Set<Replica> moved = new LinkedHashSet<>();
    /** A reusable copy of {@code moved}, because completing a request can change more logs. */
    private final List<Replica> waking = new ArrayList<>();
    private final ArrayDeque<Runnable> afterWaking = new ArrayDeque<>();
    private final Replication replication;
    private final DirectoryMoves moves;
    private final IncompleteReplicas incomplete;
    private final ReplicaRoles roles;
    private final ReplicaLogOpener opener;
    private final LogBacklog backlog;
    /** The broker registrations in the last applied metadata. */
    private ClusterImage cluster = ClusterImage.EMPTY;
    /** The storage section of the last applied metadata, which lists deleted topics. */
    private StorageImage storage = StorageImage.EMPTY;
    /** The balancer's state in the last applied metadata. */
    private BalancerImage balancer = BalancerImage.of(MetadataImage.EMPTY);
    /** Notified about corrupt logs. */
    private CorruptionListener repairs = CorruptionListener.NONE;
    /** Notifies tiered storage when a log is configured or deleted. */
    private ReplicaListener tiers = ReplicaListener.NONE;
    /** Set after the first metadata image, to distinguish new replicas from replicas that existed at startup. */
    private boolean started;
    /** Set at shutdown. No replica is created or given a role afterwards. */
    private boolean stopped;

    public ReplicaManager(int brokerId, LogDirectories directories, TopicConfigs configs, Clock clock,
            LeaderAppender appender,
            PartitionOwners owners, Replication replication, DirectoryMoves moves) {
        this.moves = moves;
        this.owners = owners;
        this.brokerId = brokerId;
        this.directories = directories;
        this.configs = configs;
        this.clock = clock;
        this.appender = appender;
        this.isrChanges = new IsrMeters(clock);
        this.replication = replication;
        this.incomplete =
                new IncompleteReplicas(brokerId, replication.directories(), moves, directories.probes());
        LeaderContext context = new LeaderContext(brokerId, clock, appender, isrChanges, this, replication.lagNanos(),
                replication.proposals(), replication.sending(), this::markChanged);
        this.roles = new ReplicaRoles(brokerId, directories, configs, replication, incomplete, context);
        this.opener = new ReplicaLogOpener(brokerId, this, roles, directories, configs, moves, incomplete,
                replication.directories());
        this.backlog = new LogBacklog(appender.budget(), clock, directories, this::open);
    }

    /** Adds a listener for leadership changes. */
    public void listen(LeadershipListener listener) {
        roles.listen(listener);
    }

    /** Sets the listener for log corruption. */
    public void repairWith(CorruptionListener listener) {
        repairs = listener;
    }

    public void tierWith(ReplicaListener listener) {
        tiers = listener;
    }

    /** Accepts the logs found on disk, which {@link #start} matches against the metadata. */
    public void recovered(StartupLogLoader recovery) {
        opener.recovered(recovery.found());
    }

    /** Finds a replica by topic name; null if there is none, or if it is still queued in the {@link LogBacklog}. */
    public @Nullable Replica find(String topic, int partition) {
        return findIn(byName.get(topic), partition);
    }

    /** Like {@link #find(String, int)}, but by topic id. */
    public @Nullable Replica find(Uuid topicId, int partition) {
        return findIn(byId.get(topicId), partition);
    }

    /** Creates a partition's log now, if it waits in the {@link LogBacklog} and the append cannot be postponed. */
    public void expedite(String topic, int partition, BufferSlice records, boolean canRetry) {
        ReplicaTopic found = byName.get(topic);
        Replica replica = found == null ? null : found.partition(partition);
        if (replica != null) {
            backlog.expedite(replica,
                    () -> canRetry && appender.tryExpectRetry(replica.id(), replica.metadata().leaderEpoch(), records));
        }
    }

    private @Nullable Replica findIn(@Nullable ReplicaTopic topic, int partition) {
        Replica replica = topic == null ? null : topic.partition(partition);
        return replica == null || replica.log() != null || backlog.tryExpedite(replica) ? replica : null;
    }

    /** All replicas, in the order in which their topics were added. */
    public List<Replica> all() {
        List<Replica> all = new ArrayList<>();
        byId.values().forEach(topic -> topic.addTo(all));
        return all;
    }

    /** What a replica is doing now, and why it is not the leader. */
    public ReplicaState stateOf(Replica replica) {
        return roles.currentState(replica);
    }

    /** The logs of all replicas that may be compacted now. */
    public List<PartitionLog> compactableLogs() {
        List<PartitionLog> logs = new ArrayList<>(byLog.keySet());
        logs.removeIf(moves::isMoving);
        return logs;
    }

    /** Whether the metadata has a leader for this log's partition, on any broker. */
    public boolean hasLeader(PartitionLog log) {
        Replica replica = byLog.get(log);
        return replica != null && replica.metadata().leader() >= 0;
    }

    /**
     * Reports the shard-wide replication metrics.
     *
     * @param eachPartition whether to report the lag of each follower
     */
    public void report(MetricReport report, boolean eachPartition) {
        appender.report(report);
        isrChanges.report(report);
        replication.following().report(report, eachPartition);
        moves.report(report);
        report.gauge(MetricName.of("kafka.server", "AssignmentsManager", "QueuedReplicaToDirAssignments"),
                replication.directories().pendingCount());
    }

    /** The moves of replicas to other log directories. */
    public DirectoryMoves moves() {
        return moves;
    }

    /** The appender that all partition leaders on this shard use. */
    public LeaderAppender appender() {
        return appender;
    }

    public Clock clock() {
        return clock;
    }

    /** The log directories. */
    public LogDirectories directories() {
        return directories;
    }

    /** Whether the metadata records the deletion of a topic. An unknown topic is not deleted. */
    public boolean isTopicDeleted(Uuid topicId) {
        return storage.deletedTopics().contains(topicId);
    }

    /** Applies the first complete metadata image. */
    public void start(MetadataImage image) {
        balancer = BalancerImage.of(image);
        cluster = image.cluster();
        storage = image.storage();
        moves.supported(image.metadataVersion().hasDirectories());
        cluster.brokers().keySet().forEach(this::locate);
        opener.missingDirectories().start(image);
        opener.deleteLogsOf(storage.deletedTopics());
        image.topics().byId().values().forEach(topic -> topic.partitions()
                .forEach((number, partition) -> follow(topic, number, partition)));
        started = true;
        opener.renameStrayLogs();
    }

    /**
     * Applies a metadata change. Queued appends are written first: otherwise a producer whose records are in the log
     * could get NOT_LEADER_OR_FOLLOWER.
     */
    public void apply(MetadataImage image, MetadataDelta delta) {
        write();
        balancer = BalancerImage.of(image);
        cluster = image.cluster();
        storage = image.storage();
        moves.supported(image.metadataVersion().hasDirectories());
        opener.missingDirectories().onMetadata(image);
        for (int changed : delta.brokers()) {
            locate(changed);
        }
        for (Uuid removed : delta.removedTopics()) {
            TopicImage known = delta.before().topics().topic(removed);
            if (known != null) {
                // This shard may have topic metrics from fetches of partitions that other shards own.
                appender.topicMetrics().remove(known.name());
            }
            ReplicaTopic topic = byId.remove(removed);
            if (topic != null) {
                byName.remove(topic.name(), topic);
                topic.partitions().forEach(this::deleteWithTopic);
            }
        }
        for (TopicPartitionId changed : delta.partitions()) {
            TopicImage topic = image.topics().topic(changed.topicId());
            PartitionImage partition = topic == null ? null : topic.partition(changed.partitionId());
            if (partition != null) {
                follow(requireNonNull(topic), changed.partitionId(), partition);
            }
        }
        applyConfigs(delta);
    }

    private void applyConfigs(MetadataDelta delta) {
        for (ConfigResource changed : delta.configs()) {
            if (changed.type() == ConfigResource.TOPIC) {
                ReplicaTopic topic = byName.get(changed.name());
                if (topic != null) {
                    topic.partitions().forEach(this::configure);
                }
            } else if (changed.equals(ConfigResource.ALL_BROKERS) || changed.equals(ClusterMinIsr.RESOURCE)
                    || changed.equals(ConfigResource.broker(brokerId))) {
                all().forEach(this::configure);
            }
        }
    }

    /** Updates the address of another broker, and probes the broker if it has just started. */
    private void locate(int id) {
        BrokerImage broker = cluster.broker(id);
        BrokerEndpoint endpoint = broker == null ? null : broker.endpoint(replication.listenerName());
        if (endpoint != null) {
            replication.following().brokerAt(id, new HostPort(endpoint.host(), endpoint.port()));
        }
        replication.following().probe(id, broker);
    }

    @Override
    public long epoch(int broker) {
        return cluster.brokerEpoch(broker);
    }

    @Override
    public boolean isActive(int broker) {
        return cluster.isActive(broker);
    }

    /** Takes a log directory offline. Its partitions return KAFKA_STORAGE_ERROR from now on. */
    public void directoryOffline(LogStore directory) {
        moves.directoryOffline(directory);
        for (Replica replica : all()) {
            if (replica.log() != null && directories.of(replica.log()) == directory) {
                roles.takeOffline(replica, LeaderEligibility.Fact.DIRECTORY_OFFLINE, "");
            }
        }
    }

    /** Ends all leaderships and stops all fetchers. Waiting requests get an error; queued appends are still written. */
    public void stop() {
        stopped = true;
        backlog.stop();
        moves.stop();
        replication.following().stop();
        replication.proposals().stop();
        replication.directories().stop();
        all().forEach(replica -> roles.stop(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    /** Ends an event loop iteration: writes the queued appends, completes waiting requests and sends fetches. */
    public void endTurn() {
        write();
        if (!stopped) {
            repairs.endTurn();
            moves.endTurn();
            replication.following().endTurn();
            roles.endTurn();
            replication.proposals().endTurn();
            replication.directories().endTurn();
        }
    }

    /** Runs a task once all changed partitions have notified their waiting requests, which may be immediately. */
    public void afterNotifications(Runnable task) {
        if (waking.isEmpty()) {
            task.run();
        } else {
            afterWaking.add(task);
        }
    }

    private void write() {
        directories.writeAll();
        while (!moved.isEmpty()) {
            waking.addAll(moved);
            moved.clear();
            for (int i = 0; i < waking.size(); i++) {
                incomplete.onChanged(waking.get(i));
                roles.wake(waking.get(i));
            }
            waking.clear();
            while (!afterWaking.isEmpty()) {
                afterWaking.poll().run();
            }
            // Completed requests may have appended again.
            directories.writeAll();
        }
    }

    @Override
    public void onWritten(PartitionLog log) {
        markChanged(log);
    }

    @Override
    public void onFlushed(PartitionLog log) {
        markChanged(log);
        replication.following().onFlushed(log);
    }

    /** Called when retention has deleted a log's oldest records, or its segments in tiered storage have changed. */
    public void onStartMoved(PartitionLog log) {
        markChanged(log);
        replication.following().onStartMoved(log);
    }

    @Override
    public void onAppendable(PartitionLog log) {
        replication.following().onAppendable(log);
        Replica replica = byLog.get(log);
        if (replica != null) {
            incomplete.onAppendable(replica);
            roles.onAppendable(replica);
        }
    }

    @Override
    public void onPrefetched(PartitionLog log) {
        Replica replica = byLog.get(log);
        if (replica != null && replica.follower() != null) {
            replica.follower().onPrefetched();
        }
        markChanged(log);
    }

    @Override
    public void onCorruptionSuspected(PartitionLog log) {
        repairs.onCorruptionSuspected(log);
    }

    @Override
    public void onCorruptionChanged(PartitionLog log) {
        if (byLog.containsKey(log)) {
            repairs.onCorruptionChanged(byLog.get(log));
        }
    }

    /** Marks a log as changed, so that its waiting requests are checked at the end of the event loop iteration. */
    void markChanged(PartitionLog log) {
        Replica replica = byLog.get(log);
        if (replica != null) {
            moved.add(replica);
        }
    }

    private void follow(TopicImage topic, int partitionId, PartitionImage partition) {
        if (stopped || !owners.here(topic.name(), partitionId)) {
            return;
        }
        ReplicaTopic found = byId.get(topic.id());
        Replica replica = found == null ? null : found.partition(partitionId);
        if (!partition.replicas().contains(brokerId)) {
            appender.topicMetrics().reassigned(new TopicPartition(topic.name(), partitionId), false);
            if (replica != null) {
                requireNonNull(found).remove(partitionId);
                deleteReassigned(replica, partition);
            }
            return;
        }
        if (replica == null) {
            if (found == null) {
                found = new ReplicaTopic(topic.name());
                byId.put(topic.id(), found);
                byName.put(topic.name(), found);
            }
            replica = new Replica(topic.id(), topic.name(), partitionId, !started);
            found.put(partitionId, replica);
        }
        replica.metadata(partition);
        Uuid formerDirectory = replica.assignedDirectory();
        replica.assignedTo(partition.directoryOf(brokerId));
        if (replica.log() != null && !formerDirectory.equals(replica.assignedDirectory())) {
            // A broker that catches up from a metadata snapshot may not see that its replica was removed and added
            // again.
            incomplete.onAssigned(replica);
        }
        appender.topicMetrics().reassigned(new TopicPartition(topic.name(), partitionId),
                partition.assignment().adding().containsInt(brokerId));
        if (replica.log() == null) {
            backlog.open(replica);
        } else {
            directories.setCopying(replica.log(), isCopying(replica));
            roles.update(replica);
        }
    }

    private boolean isCopying(Replica replica) {
        PartitionImage partition = replica.metadata();
        return partition.assignment().adding().containsInt(brokerId) && !partition.isr().containsInt(brokerId);
    }

    LogDirectories.Origin originOf(Replica replica) {
        if (!isCopying(replica)) {
            return LogDirectories.Origin.NEW_PARTITION;
        }
        return balancer.moves().containsKey(replica.id()) ? LogDirectories.Origin.BALANCER
                : LogDirectories.Origin.REASSIGNMENT;
    }

    private void open(Replica replica) {
        opener.open(replica, replica.metadata());
        if (replica.log() != null) {
            roles.update(replica);
        }
    }

    /** Registers and configures a replica's newly opened log. */
    void onOpened(Replica replica, PartitionLog log) {
        replica.opened(log);
        byLog.put(log, replica);
        directories.added(log);
        directories.setCopying(log, isCopying(replica));
        configure(replica);
        long restoredOffset = log.config().tiering().restoredOffset(replica.partition());
        if (restoredOffset > 0 && log.logEndOffset() == 0) {
            log.truncateFullyAndStartAt(restoredOffset);
        }
        incomplete.onAssigned(replica);
        if (!log.corruption().isEmpty()) {
            repairs.onCorruptionChanged(replica);
        }
    }

    public ReplicaRoles roles() {
        return roles;
    }

    private void configure(Replica replica) {
        if (replica.log() != null) {
            replica.log().updateConfig(configs.log(replica.topic()));
            tiers.onConfigured(replica);
            // If tiering was disabled, an elected replica no longer needs to wait for the object store.
            roles.onAppendable(replica);
        }
        if (replica.leader() != null) {
            replica.leader().updateSettings(configs.settings(replica.topic()));
        }
    }

    private void deleteWithTopic(Replica replica) {
        remove(replica, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                stopped ? log -> directories.delete(log, true) : log -> backlog.delete(log, true));
    }

    private void deleteReassigned(Replica replica, PartitionImage partition) {
        remove(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER, replica.mayHaveOnlyCopy(partition)
                ? log -> opener.quarantine(log, QuarantineReason.NO_REPLICA) : log -> backlog.delete(log, false));
    }

    private void remove(Replica replica, ErrorCode why, Consumer<PartitionLog> dispose) {
        roles.stop(replica, why);
        PartitionLog log = replica.log();
        backlog.cancel(replica);
        moves.cancel(replica);
        replication.directories().stopLogEnd(replica.id());
        moved.remove(replica);
        if (log != null) {
            byLog.remove(log);
            tiers.onDeleted(log);
            replication.following().unfollow(log);
            directories.removed(log);
            dispose.accept(log);
        }
        opener.onDeleted(replica);
    }
}
