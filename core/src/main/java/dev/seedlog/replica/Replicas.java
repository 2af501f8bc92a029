package dev.seedlog.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.Clock;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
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
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of this broker on one shard (Kafka's ReplicaManager). It applies metadata changes, and writes the
 * appends of each turn. {@link ReplicaLogOpener} gives a replica its log, and {@link ReplicaRoles} its role.
 */
public final class Replicas implements PartitionLog.Listener, BrokerRegistrations {

    private final int brokerId;
    private final LogDirectories directories;
    private final TopicConfigs configs;
    private final Clock clock;
    private final LeaderAppender appender;
    private final IsrMeters isrChanges;
    private final PartitionOwners owners;
    private final Map<Uuid, ReplicaTopic> byId = new LinkedHashMap<>();
    private final Map<String, ReplicaTopic> byName = new LinkedHashMap<>();
    private final Map<PartitionLog, Replica> byLog = new LinkedHashMap<>();
    private final Set<Replica> moved = new LinkedHashSet<>();
    private final List<Replica> waking = new ArrayList<>();
    private final Replication replication;
    private final DirectoryMoves moves;
    private final IncompleteReplicas incomplete;
    private final ReplicaRoles roles;
    private final ReplicaLogOpener opener;
    private final LogBacklog backlog;
    private ClusterImage cluster = ClusterImage.EMPTY;
    private StorageImage storage = StorageImage.EMPTY;
    private DamageListener repairs = DamageListener.NONE;
    private ReplicaListener tiers = ReplicaListener.NONE;
    private boolean started;
    private boolean stopped;

    public Replicas(int brokerId, LogDirectories directories, TopicConfigs configs, Clock clock,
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
        this.backlog = new LogBacklog(appender.budget(), directories, this::open);
    }

    /** Adds a listener for leadership changes. */
    public void listen(LeadershipListener listener) {
        roles.listen(listener);
    }

    /** Sets the listener for damage. */
    public void repairWith(DamageListener listener) {
        repairs = listener;
    }

    void tierWith(ReplicaListener listener) {
        tiers = listener;
    }

    /** Passes on the logs found on disk. The metadata assigns or deletes them. */
    public void recovered(LogsRecovery recovery) {
        opener.recovered(recovery.found());
    }

    /** The replica of a partition by topic name; null also while its creation waits in the {@link LogBacklog}. */
    public @Nullable Replica find(String topic, int partition) {
        return findIn(byName.get(topic), partition);
    }

    /** The same by topic id. */
    public @Nullable Replica find(Uuid topicId, int partition) {
        return findIn(byId.get(topicId), partition);
    }

    /** Creates the log of a partition now, if it waits in the {@link LogBacklog}. */
    void expedite(String topic, int partition) {
        ReplicaTopic found = byName.get(topic);
        Replica replica = found == null ? null : found.partition(partition);
        if (replica != null) {
            backlog.expedite(replica);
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

    /** The logs of all replicas that may be compacted now. */
    public List<PartitionLog> compactableLogs() {
        List<PartitionLog> logs = new ArrayList<>(byLog.keySet());
        logs.removeIf(moves::isMoving);
        return logs;
    }

    /**
     * Reports what the shard counts for all its replicas.
     *
     * @param eachPartition whether to report the lag of each follower
     */
    void report(MetricReport report, boolean eachPartition) {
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

    /** Appends for the leaders among the replicas. */
    public LeaderAppender appender() {
        return appender;
    }

    Clock clock() {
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
        cluster = image.cluster();
        storage = image.storage();
        moves.supported(image.metadataVersion().hasDirectories());
        for (BrokerImage broker : cluster.brokers().values()) {
            locate(broker);
        }
        opener.missingDirectories().start(image);
        opener.deleteLogsOf(storage.deletedTopics());
        image.topics().byId().values().forEach(topic -> topic.partitions()
                .forEach((number, partition) -> follow(topic, number, partition)));
        started = true;
        opener.renameStrayLogs();
    }

    /**
     * Applies a metadata change. Appends of this turn are written first: otherwise a producer whose records are in the
     * log could get NOT_LEADER_OR_FOLLOWER.
     */
    public void apply(MetadataImage image, MetadataDelta delta) {
        write();
        cluster = image.cluster();
        storage = image.storage();
        moves.supported(image.metadataVersion().hasDirectories());
        opener.missingDirectories().onMetadata(image);
        for (int changed : delta.brokers()) {
            locate(cluster.broker(changed));
        }
        for (Uuid removed : delta.removedTopics()) {
            TopicImage known = delta.before().topics().topic(removed);
            if (known != null) {
                // This shard may have counted fetches from partitions of other shards.
                appender.topicMetrics().remove(known.name());
            }
            ReplicaTopic topic = byId.remove(removed);
            if (topic != null) {
                byName.remove(topic.name(), topic);
                topic.partitions().forEach(replica -> delete(replica, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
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
            } else if (changed.equals(ConfigResource.ALL_BROKERS) || changed.equals(ConfigResource.broker(brokerId))) {
                all().forEach(this::configure);
            }
        }
    }

    /** Updates the address of another broker. */
    private void locate(@Nullable BrokerImage broker) {
        BrokerEndpoint endpoint = broker == null ? null : broker.endpoint(replication.listenerName());
        if (endpoint != null) {
            replication.following().brokerAt(requireNonNull(broker).id(),
                    new HostPort(endpoint.host(), endpoint.port()));
        }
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
                roles.end(replica, ErrorCode.KAFKA_STORAGE_ERROR);
                replication.following().unfollow(replica.log());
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
        all().forEach(replica -> roles.end(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    /** Writes the appends of this turn, then completes waiting requests and sends fetches. */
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

    /** Retention has deleted the oldest records of a log, or its remote part has changed. */
    void onStartMoved(PartitionLog log) {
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
    public void onDamageSuspected(PartitionLog log) {
        repairs.onDamageSuspected(log);
    }

    @Override
    public void onDamageChanged(PartitionLog log) {
        if (byLog.containsKey(log)) {
            repairs.onDamageChanged(byLog.get(log));
        }
    }

    /** Marks a log as changed. Requests that wait for it are checked at the end of the turn. */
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
                delete(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER);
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
            // A snapshot can hide from a running broker that its replica was removed and added again.
            incomplete.onAssigned(replica);
        }
        appender.topicMetrics().reassigned(new TopicPartition(topic.name(), partitionId),
                partition.assignment().adding().containsInt(brokerId));
        if (replica.log() == null) {
            backlog.open(replica);
        } else {
            roles.update(replica);
        }
    }

    private void open(Replica replica) {
        opener.open(replica, replica.metadata());
        if (replica.log() != null) {
            roles.update(replica);
        }
    }

    /** The replica has got its log. */
    void onOpened(Replica replica, PartitionLog log) {
        replica.opened(log);
        byLog.put(log, replica);
        directories.added(log);
        configure(replica);
        long restoredOffset = log.config().tiering().restoredOffset(replica.partition());
        if (restoredOffset > 0 && log.logEndOffset() == 0) {
            log.truncateFullyAndStartAt(restoredOffset);
        }
        incomplete.onAssigned(replica);
        if (!log.damage().isEmpty()) {
            repairs.onDamageChanged(replica);
        }
    }

    ReplicaRoles roles() {
        return roles;
    }

    private void configure(Replica replica) {
        if (replica.log() != null) {
            replica.log().updateConfig(configs.log(replica.topic()));
            tiers.onConfigured(replica);
            // Without tiering, an elected replica no longer waits for the store.
            roles.onAppendable(replica);
        }
        if (replica.leader() != null) {
            replica.leader().updateSettings(configs.settings(replica.topic()));
        }
    }

    private void delete(Replica replica, ErrorCode why) {
        roles.end(replica, why);
        PartitionLog log = replica.log();
        backlog.cancel(replica);
        moves.cancel(replica);
        replication.directories().stopLogEnd(replica.id());
        moved.remove(replica);
        if (log != null) {
            delete(log, why == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        opener.onDeleted(replica);
    }

    private void delete(PartitionLog log, boolean withTopic) {
        byLog.remove(log);
        tiers.onDeleted(log);
        replication.following().unfollow(log);
        directories.removed(log);
        if (withTopic && !stopped) {
            backlog.deleteWithTopic(log);
        } else {
            directories.delete(log, withTopic);
        }
    }
}
