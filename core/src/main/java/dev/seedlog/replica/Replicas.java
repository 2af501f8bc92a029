package dev.seedlog.replica;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.directory.LogStore;
import dev.seedlog.log.directory.StrayReason;
import dev.seedlog.log.file.LogDirectoryOffline;
import dev.seedlog.metadata.BrokerImage;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.DirectoryIds;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.metric.MetricName;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.follower.FollowerReads;
import dev.seedlog.replica.follower.PartitionFollower;
import dev.seedlog.replica.leader.AppendTools;
import dev.seedlog.replica.leader.BrokerRegistrations;
import dev.seedlog.replica.leader.LeaderContext;
import dev.seedlog.replica.leader.PartitionLeader;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.RegisterBrokerRecord.BrokerEndpoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of this broker on one shard (Kafka's ReplicaManager). It applies metadata changes, and writes the
 * appends of each turn.
 */
public final class Replicas implements PartitionLog.Listener, BrokerRegistrations {

    private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);

    private final int brokerId;
    private final LogDirectories directories;
    private final TopicConfigs configs;
    private final AppendTools tools;
    private final PartitionOwners owners;
    private final Map<Uuid, ReplicaTopic> byId = new LinkedHashMap<>();
    private final Map<String, ReplicaTopic> byName = new LinkedHashMap<>();
    private final Map<PartitionLog, Replica> byLog = new LinkedHashMap<>();
    private final Set<Replica> moved = new LinkedHashSet<>();
    private final List<Replica> waking = new ArrayList<>();
    private final List<LeadershipListener> listeners = new ArrayList<>();
    private final Replication replication;
    private final DirectoryMoves moves;
    private final IncompleteReplicas incomplete;
    private final LeaderContext context;
    private final FollowerReads followerReads = new FollowerReads();
    private ClusterImage cluster = ClusterImage.EMPTY;
    private RecoveredLogs recovered = new RecoveredLogs();
    private DamageListener repairs = DamageListener.NONE;
    private boolean started;
    private boolean stopped;

    /** Creates an empty set. */
    public Replicas(int brokerId, LogDirectories directories, TopicConfigs configs, AppendTools tools,
                    PartitionOwners owners, Replication replication, DirectoryMoves moves) {
        this.moves = moves;
        this.owners = owners;
        this.brokerId = brokerId;
        this.directories = directories;
        this.configs = configs;
        this.tools = tools;
        this.replication = replication;
        this.incomplete = new IncompleteReplicas(brokerId, replication.directories(), moves);
        this.context = new LeaderContext(brokerId, tools, this, replication.lagNanos(), replication.proposals(),
                replication.sending(), this::markChanged);
    }

    /** Adds a listener for leadership changes. */
    public void listen(LeadershipListener listener) {
        listeners.add(listener);
    }

    /** Sets the listener for damage. */
    public void repairWith(DamageListener listener) {
        repairs = listener;
    }

    /** Passes on the logs found on disk. The metadata assigns or deletes them. */
    public void recovered(LogsRecovery recovery) {
        recovered = recovery.found();
    }

    /** The replica of a partition by topic name, or null. */
    public Replica find(String topic, int partition) {
        ReplicaTopic found = byName.get(topic);
        return found == null ? null : found.partition(partition);
    }

    /** The replica of a partition by topic id, or null. */
    public Replica find(Uuid topicId, int partition) {
        ReplicaTopic found = byId.get(topicId);
        return found == null ? null : found.partition(partition);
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
        tools.report(report);
        replication.following().report(report, eachPartition);
        moves.report(report);
        report.gauge(MetricName.of("kafka.server", "AssignmentsManager", "QueuedReplicaToDirAssignments"),
                replication.directories().pendingCount());
    }

    /** The moves of replicas to other log directories. */
    public DirectoryMoves moves() {
        return moves;
    }

    /** The shard's append tools. */
    public AppendTools tools() {
        return tools;
    }

    /** The log directories. */
    public LogDirectories directories() {
        return directories;
    }

    /** Applies the first complete metadata image. */
    public void start(MetadataImage image) {
        cluster = image.cluster();
        moves.supported(image.metadataVersion().hasDirectories());
        for (BrokerImage broker : cluster.brokers().values()) {
            locate(broker);
        }
        image.topics().byId().values().forEach(topic -> topic.partitions()
                .forEach((number, partition) -> follow(topic, number, partition)));
        started = true;
        renameStrayLogs();
    }

    /**
     * Renames logs that belong to no replica. Their topic was deleted or reassigned while this broker was down or
     * crashing.
     */
    private void renameStrayLogs() {
        for (PartitionLog stray : recovered.takeStrays()) {
            try {
                boolean moved = find(stray.topicId(), stray.partition().partition()) != null;
                directories.of(stray).setAside(stray,
                        StrayReason.of(stray.topicId(), moved ? StrayReason.MOVED : StrayReason.NO_REPLICA));
            } catch (LogDirectoryOffline e) {
                LOG.warn("Stray log {} could not be renamed: {}", stray.directory(), e.getMessage());
            }
        }
    }

    /**
     * Applies a metadata change. Appends of this turn are written first: otherwise a producer whose records are in the
     * log could get NOT_LEADER_OR_FOLLOWER.
     */
    public void apply(MetadataImage image, MetadataDelta delta) {
        write();
        cluster = image.cluster();
        moves.supported(image.metadataVersion().hasDirectories());
        for (int changed : delta.brokers()) {
            locate(cluster.broker(changed));
        }
        for (Uuid removed : delta.removedTopics()) {
            TopicImage known = delta.before().topics().topic(removed);
            if (known != null) {
                // This shard may have counted fetches from partitions of other shards.
                tools.topics().remove(known.name());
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
                follow(topic, changed.partitionId(), partition);
            }
        }
        for (ConfigResource changed : delta.configs()) {
            if (changed.type() == ConfigResource.TOPIC) {
                ReplicaTopic topic = byName.get(changed.name());
                if (topic != null) {
                    topic.partitions().forEach(this::configure);
                }
            } else if (changed.type() == ConfigResource.BROKER) {
                all().forEach(this::configure);
            }
        }
    }

    /** Updates the address of another broker. */
    private void locate(BrokerImage broker) {
        BrokerEndpoint endpoint = broker == null ? null : broker.endpoint(replication.listenerName());
        if (endpoint != null) {
            replication.following().brokerAt(broker.id(), new HostPort(endpoint.host(), endpoint.port()));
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
                end(replica, ErrorCode.KAFKA_STORAGE_ERROR);
                replication.following().unfollow(replica.log());
            }
        }
    }

    /** Ends all leaderships and stops all fetchers. Waiting requests get an error; queued appends are still written. */
    public void stop() {
        stopped = true;
        moves.stop();
        replication.following().stop();
        replication.proposals().stop();
        replication.directories().stop();
        all().forEach(replica -> end(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    /** Writes the appends of this turn, then completes waiting requests and sends fetches. */
    public void endTurn() {
        write();
        if (!stopped) {
            repairs.endTurn();
            moves.endTurn();
            replication.following().endTurn();
            followerReads.endTurn();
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
                wake(waking.get(i));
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
    public void onForced(PartitionLog log) {
        markChanged(log);
        replication.following().onForced(log);
    }

    /** Retention has deleted the oldest records of a log. */
    void onStartMoved(PartitionLog log) {
        markChanged(log);
        replication.following().onStartMoved(log);
    }

    @Override
    public void onAppendable(PartitionLog log) {
        replication.following().onAppendable(log);
        Replica replica = byLog.get(log);
        if (replica != null && replica.awaitingLead() != null) {
            lead(replica, replica.awaitingLead());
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

    private void wake(Replica replica) {
        if (replica.leader() != null) {
            replica.leader().logMoved();
        }
        for (LeadershipListener listener : listeners) {
            if (replica.leader() != null) {
                listener.onHighWatermark(replica);
            }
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
            tools.topics().reassigned(new TopicPartition(topic.name(), partitionId), false);
            if (replica != null) {
                found.remove(partitionId);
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
        replica.assignedTo(partition.directoryOf(brokerId));
        tools.topics().reassigned(new TopicPartition(topic.name(), partitionId),
                partition.assignment().adding().containsInt(brokerId));
        if (replica.log() == null) {
            open(replica, partition);
        }
        if (replica.log() != null) {
            takeRole(replica);
        }
    }

    private static TopicPartition nameOf(Replica replica) {
        return new TopicPartition(replica.topic(), replica.partition());
    }

    /** Leads or follows, as the metadata says. No appends may be queued. */
    void takeRole(Replica replica) {
        PartitionImage partition = replica.metadata();
        boolean isComplete = incomplete.update(replica, partition);
        boolean isOnline = directories.of(replica.log()).health().isOnline();
        if (!isOnline || !isComplete) {
            end(replica, isOnline ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.KAFKA_STORAGE_ERROR);
            replication.following().unfollow(replica.log());
        } else if (partition.leader() == brokerId) {
            replication.following().unfollow(replica.log());
            lead(replica, partition);
        } else {
            if (replica.follower() == null || replica.follower().leaderEpoch() != partition.leaderEpoch()) {
                end(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER);
                replica.follow(new PartitionFollower(replica.log(), partition.leaderEpoch(), followerReads::awaited));
            }
            followLeader(replica, partition);
        }
    }

    private void followLeader(Replica replica, PartitionImage partition) {
        if (!partition.hasLeader()) {
            replication.following().unfollow(replica.log());
        } else if (replication.following().epochOf(replica.log()) != partition.leaderEpoch()) {
            LOG.info("Partition {}: broker {} follows leader {} in epoch {}; log from {} to {}", replica, brokerId,
                    partition.leader(), partition.leaderEpoch(), replica.log().logStartOffset(),
                    replica.log().logEndOffset());
            try {
                replication.following().follow(partition.leader(), replica.topicId(), replica.log(),
                        partition.leaderEpoch(), partition.isr().containsInt(brokerId));
            } catch (LogDirectoryOffline e) {
                LOG.debug("Partition {}: not followed: {}", replica, e.getMessage());
            }
        }
    }

    private void lead(Replica replica, PartitionImage partition) {
        if (replica.leader() != null) {
            if (replica.leader().update(partition)) {
                listeners.forEach(listener -> listener.onNewEpoch(replica));
            }
            return;
        }
        end(replica, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        if (!replica.log().isAppendable() || replica.shouldResign(brokerId, this)) {
            // A truncation must be durable before the log gets new records. A damaged log leads only as a last resort.
            replica.awaitLead(partition);
            return;
        }
        LOG.info("Partition {}: broker {} becomes leader in epoch {}; log from {} to {}, high watermark {}", replica,
                brokerId, partition.leaderEpoch(), replica.log().logStartOffset(), replica.log().logEndOffset(),
                replica.log().highWatermark());
        replica.lead(new PartitionLeader(replica.log(), partition, configs.settings(replica.topic()), context));
        listeners.forEach(listener -> listener.onLeading(replica));
    }

    /** Uses the log that was found on disk if it belongs to this topic, or creates one. */
    private void open(Replica replica, PartitionImage partition) {
        TopicPartition name = nameOf(replica);
        Uuid assigned = replica.assignedDirectory();
        PartitionLog log = recovered.take(name, replica.topicId(), assigned, directories.isOffline(assigned));
        PartitionLog copy = recovered.takeCopy(name, replica.topicId());
        if (log == null && copy != null && directories.onlineIds().size() < directories.all().size()) {
            // The log that the copy was made of must be in a directory that is offline.
            recovered.failed(name);
        }
        if (log == null && recovered.hasFailed(name)) {
            unusable(replica);
            return;
        }
        try {
            for (PartitionLog earlier : recovered.takeOthers(name, replica.topicId())) {
                StrayReason reason = StrayReason.of(earlier.topicId(), StrayReason.OTHER_TOPIC);
                if (!directories.setAside(earlier, reason) && log == null && earlier.topicId().isZero()) {
                    // Its records may be those of this partition.
                    recovered.failed(name);
                }
            }
            if (log != null) {
                adopt(log, name, assigned);
            }
            if (log == null) {
                log = create(replica, name, partition, copy);
            } else if (log.topicId().isZero()) {
                log.rememberTopicId(replica.topicId());
            }
            if (log == null) {
                unusable(replica);
                return;
            }
            boolean isMoving = copy != null && !copy.isClosed();
            if (isMoving && log.isIncomplete() && copy.logEndOffset() > log.logEndOffset()) {
                directories.setAside(copy, StrayReason.UNFINISHED_COPY);
                isMoving = false;
            }
            replica.opened(log);
            byLog.put(log, replica);
            directories.added(log);
            configure(replica);
            if (!log.damage().isEmpty()) {
                repairs.onDamageChanged(replica);
            }
            if (isMoving) {
                moves.resume(replica, copy);
            }
        } catch (LogDirectoryOffline e) {
            // With a log, only its move to another directory has failed.
            if (replica.log() == null) {
                unusable(replica);
            }
        }
    }

    /** Takes a log that was found on disk, and sets aside the logs that its earlier moves have left behind. */
    private void adopt(PartitionLog log, TopicPartition name, Uuid assigned) {
        if (directories.isGone(assigned)) {
            // This log may be what a move to the assigned directory has left behind.
            log.markIncomplete();
        }
        for (PartitionLog former : recovered.takeFormer(name)) {
            directories.setAside(former, StrayReason.MOVED);
        }
    }

    /**
     * Makes an empty log; null if no directory may have it now. If a disk fails, another directory is selected. A copy
     * of a log that is gone is set aside.
     */
    private PartitionLog create(Replica replica, TopicPartition name, PartitionImage partition, PartitionLog copy) {
        LogStore assigned = directories.place(replica.assignedDirectory(),
                replica.wasFoundIncomplete() || replica.mayBeginEmpty(brokerId));
        if (assigned == null || recovered.hasFailed(name)) {
            return null;
        }
        if (copy != null && !directories.setAside(copy, StrayReason.UNFINISHED_COPY)) {
            recovered.failed(name);
            return null;
        }
        if (!incomplete.mayCreateLog(replica, partition)) {
            return null;
        }
        LogStore directory = moves.takePreferred(name, assigned);
        if (directory.hasDirectoryOf(name)) {
            LOG.error("Partition {}: {} has a log of this name that was not loaded; restart the broker", replica,
                    directory.path());
            return null;
        }
        try {
            return directory.create(name, replica.topicId(), configs.log(replica.topic()), this);
        } catch (LogDirectoryOffline e) {
            LOG.warn("Partition {}: no log in {}: {}", replica, directory.path(), e.getMessage());
            return create(replica, name, partition, null);
        }
    }

    /**
     * Marks a replica whose log cannot be loaded or may be in an offline directory. If the controller could still elect
     * it, an offline directory is reported.
     */
    private void unusable(Replica replica) {
        end(replica, ErrorCode.KAFKA_STORAGE_ERROR);
        Uuid assigned = replica.assignedDirectory();
        if (!replica.isReportingIncomplete() && DirectoryIds.isOnline(assigned, directories.onlineIds())) {
            replication.directories().assign(replica.id(), DirectoryIds.LOST);
        }
    }

    private void configure(Replica replica) {
        if (replica.log() != null) {
            replica.log().updateConfig(configs.log(replica.topic()));
        }
        if (replica.leader() != null) {
            replica.leader().updateSettings(configs.settings(replica.topic()));
        }
    }

    private void end(Replica replica, ErrorCode why) {
        boolean led = replica.leader() != null;
        replica.end(why);
        if (led) {
            listeners.forEach(listener -> listener.onEnded(replica));
        }
    }

    private void delete(Replica replica, ErrorCode why) {
        end(replica, why);
        PartitionLog log = replica.log();
        moves.cancel(replica);
        replication.directories().stopLogEnd(replica.id());
        moved.remove(replica);
        if (log != null) {
            delete(log, replica);
        }
        recovered.deleted(nameOf(replica));
    }

    private void delete(PartitionLog log, Replica replica) {
        byLog.remove(log);
        replication.following().unfollow(log);
        directories.removed(log);
        try {
            directories.of(log).delete(log);
        } catch (LogDirectoryOffline e) {
            LOG.warn("The deleted log of {} could not be renamed: {}", replica, e.getMessage());
        }
    }
}
