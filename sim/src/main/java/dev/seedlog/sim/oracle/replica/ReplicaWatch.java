package dev.seedlog.sim.oracle.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.NodeEvent;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.cluster.CorruptFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.ReplicaExcuse;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.LogObserver;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.disk.SimDisk;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionRecordCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks replicas against their partition's {@link CommittedLog}. A replica is checked when it is elected leader and
 * when it joins the ISR. Every record that a client reads is checked too. A run that exceeds the fault budget (the
 * faults that the cluster must tolerate) may lose committed records, so in such a run only records with the same offset
 * and leader epoch are compared, and {@link SurvivalWatch} takes over.
 */
public final class ReplicaWatch implements LogObserver {

    /** Changes of a replica within this time are compared together. */
    public static final long BATCH_NANOS = 1_000_000;
    private static final Set<String> COORDINATOR_TOPICS =
            Set.of(InternalTopics.CONSUMER_OFFSETS, InternalTopics.TRANSACTION_STATE, InternalTopics.SHARE_GROUP_STATE);

    private final SimWorld world;
    private final ServerCluster cluster;
    private final Recorder recorder;
    private final ClockSkew skew;
    private final MarkerCheck markers = new MarkerCheck();
    private final Map<Map.Entry<Uuid, TopicPartition>, CommittedLog> logs = new HashMap<>();
    private final Map<Replica, Change> changes = new HashMap<>();
    private final RetentionHistory retentions;
    private final TierWatch tiers;
    private final ShareWatch shares;
    private final Set<Leader> leaders = new HashSet<>();
    private final Set<String> topicsReadAtOnce = new HashSet<>(COORDINATOR_TOPICS);
    private final Set<String> deletableTopics = new HashSet<>();
    private final List<Observer> observers = new ArrayList<>();
    private final List<HighWatermarkObserver> highWatermarks = new ArrayList<>();
    /** Null unless the plan may exceed the fault budget. */
    private @Nullable SurvivalWatch survival;
    private boolean broken;

    /** Observes the contents of all logs. */
    public interface Observer {

        /** A node has a committed record, which may have been reported before. */
        void committed(String node, Uuid topicId, TopicPartition partition, RecordReader record);
    }

    /** Observes the high watermark of each replica. */
    public interface HighWatermarkObserver {

        void onHighWatermark(ServerNode server, TopicPartition partition, long offset);
    }

    private record Leader(SimNode node, int incarnation, Uuid topicId, TopicPartition partition) {
    }

    private record Replica(SimNode node, int incarnation, Uuid topicId, String directory) {
    }

    /** The changes to a replica since it was last checked. */
    private static final class Change {
        private int electedInEpoch = -1;
        private boolean joinedIsr;
        private final List<LogEvent.Compacted> compactions = new ArrayList<>();
        private long highWatermark;
        private long lastStableOffset;
    }

    /** Observes all logs of a new cluster. */
    public ReplicaWatch(SimWorld world, ServerCluster cluster, Recorder recorder) {
        this.world = world;
        this.cluster = cluster;
        this.recorder = recorder;
        this.skew = new ClockSkew(world, cluster);
        world.probes().observeLogs(this);
        recorder.observeReads(this::read);
        retentions = new RetentionHistory(cluster.metadata());
        tiers = new TierWatch(world, cluster, this, recorder);
        shares = new ShareWatch(cluster, recorder);
        StoredRecordsWatch stored = new StoredRecordsWatch(cluster, tiers, recorder);
        recorder.withStoredRecords(stored);
        observers.addAll(List.of(tiers, shares, stored, this::findExpiration));
        cluster.metadata().whenNewer((before, after) -> ChangedPartition.forEach(before, after, this::findJoiners));
    }

    /** The watch of the records that replicas have left to the object store. */
    public TierWatch tiers() {
        return tiers;
    }

    public ShareWatch shares() {
        return shares;
    }

    /**
     * Starts the checks that remain after the fault budget is exceeded.
     *
     * @param hasWeakElections whether the controller may cleanly elect a replica that has lost records
     */
    public SurvivalWatch watchSurvival(boolean hasWeakElections) {
        survival = new SurvivalWatch(world, cluster, this, recorder, hasWeakElections);
        return survival;
    }

    /** Adds an observer. */
    public void observe(Observer observer) {
        observers.add(observer);
    }

    /** Adds an observer of high watermarks. It is called after those of the records below. */
    public void observeHighWatermarks(HighWatermarkObserver observer) {
        highWatermarks.add(observer);
    }

    /**
     * Passes a topic's records to the observers in the event loop iteration that commits them. Records of other topics
     * may be delivered later, which is cheaper.
     */
    public void readAtOnce(String topic) {
        topicsReadAtOnce.add(topic);
    }

    private boolean isReadAtOnce(String topic) {
        return topicsReadAtOnce.contains(topic) || recorder.isTransactional(topic)
                || ShareWatch.isDeadLetterTopic(topic);
    }

    @Override
    public void leads(SimNode node, Uuid topicId, String directory, int leaderEpoch) {
        change(node, topicId, directory).electedInEpoch = leaderEpoch;
        leaders.add(new Leader(node, node.incarnation(), topicId, requireNonNull(partition(directory))));
    }

    /** Whether the current process of a broker has taken up the leadership of a partition at some time. */
    public boolean hasLed(ServerNode server, Uuid topicId, TopicPartition partition) {
        return leaders.contains(new Leader(server.node(), server.node().incarnation(), topicId, partition));
    }

    /** Allows the logs of a topic to advance their start by DeleteRecords requests that are not in the history. */
    public void allowDeleteRecords(String topic) {
        deletableTopics.add(topic);
    }

    /** The offset below which DeleteRecords requests, or later snapshots, allow the removal of records. */
    long deletableBelow(Uuid topicId, TopicPartition partition) {
        if (deletableTopics.contains(partition.topic())) {
            return Long.MAX_VALUE;
        } else if (partition.topic().equals(InternalTopics.SHARE_GROUP_STATE)) {
            return recorder.isBeyondBudget() ? Long.MAX_VALUE : shares.firstNeededOffset(partition);
        }
        return recorder.deletedBefore(partition, topicId);
    }

    /** All retention settings that a broker has had for a topic. */
    Stream<RetentionCheck> retentionsOf(String topic, ServerNode server) {
        return retentions.of(topic, server);
    }

    /** The latest time that the wall clock of any node can have shown. */
    long maxClockMs() {
        return skew.maxClockMs();
    }

    /** How long ago a write at the start of the run may seem to a node. */
    long maxWriteAgeMs() {
        return skew.timeOfAge(0);
    }

    /** Checks that a broker has all committed records of a partition, unless records may be lost. */
    public void checkComplete(ServerNode server, Uuid topicId, TopicPartition partition) {
        ReplicaLog content = server.log(partition);
        if (content == null) {
            return;
        }
        skipUploaded(topicId, partition, content);
        if (survival != null) {
            survival.checkEnd(server, topicId, partition, content);
        }
        if (!recorder.isBeyondBudget()) {
            log(topicId, partition).checkComplete(content, ruleOf(topicId, partition),
                    differences(partition, server.node().name() + ", which leads " + partition + " in the end,"));
        }
    }

    /** A follower may start its log after the uploaded records, without ever having stored or deleted them. */
    private void skipUploaded(Uuid topicId, TopicPartition partition, ReplicaLog content) {
        CommittedLog log = log(topicId, partition);
        if (content.firstOffset() > log.startOffset
                && tiers.allowsLocalStart(topicId, partition, content.firstOffset())) {
            log.startOffset = content.firstOffset();
        }
    }

    /** The rule by the most lenient settings that any broker has had, because replicas copy compacted logs. */
    CompactionRule ruleOf(Uuid topicId, TopicPartition partition) {
        return cluster.nodes().stream().filter(ServerNode::isBroker)
                .flatMap(server -> retentions.of(partition.topic(), server))
                .filter(RetentionCheck::compacts).map(RetentionCheck::deleteRetentionMs).min(Long::compare)
                .map(ms -> new CompactionRule(true, log(topicId, partition).highWatermarkAt(skew.timeOfAge(ms))))
                .orElse(CompactionRule.NONE);
    }

    /** A clock may have changed. */
    public void onClocks() {
        skew.sample();
    }

    /** A compacted segment has replaced others. It is compared when it has its final name. */
    public void onCompacted(ServerNode server, LogEvent.Compacted compacted) {
        change(server.node(), compacted.topicId(), compacted.directory()).compactions.add(compacted);
    }

    /**
     * Checks that the leader has the records of a quarantined log that is about to be deleted, even in a run that may
     * lose records. The check is skipped if a fault has changed the leader since its last response.
     */
    public void onReclaiming(ServerNode server, NodeEvent.ReclaimsLog event) {
        ServerNode leader = cluster.broker(event.leaderId()).orElseThrow();
        ReplicaLog current = leader.node().running() && hasLed(leader, event.topicId(), event.partition())
                && cluster.metadata().newest().topics().topic(event.topicId()) != null
                        ? leader.log(event.partition()) : null;
        if (current == null || !server.node().disk().isDirectory(event.path())) {
            return;
        }
        recorder.reached(RunSituation.LOG_RECLAIMED);
        Map<Integer, Long> latestOffsets = new HashMap<>();
        current.records().forEach((offset, record) -> latestOffsets.put(record.key(), offset));
        boolean isCompacted = ruleOf(event.topicId(), event.partition()).isCompacted();
        // The leader's first segment may still contain records below the log start offset.
        long startOffset = Math.max(current.firstOffset(), Math.max(log(event.topicId(), event.partition()).startOffset,
                deletableBelow(event.topicId(), event.partition())));
        ReplicaLog.read(server.node().disk(), event.path(), 0).records().tailMap(startOffset).forEach((offset, own) -> {
            boolean isSuperseded = own.kind().isMarker() || latestOffsets.getOrDefault(own.key(), -1L) > offset;
            if (!own.equals(current.records().get(offset)) && !(isCompacted && isSuperseded)) {
                recorder.broken("deleted-too-early", Scope.of(event.partition()).at(offset),
                        server.node() + " deletes " + event.path() + ", but the leader is missing offset " + offset);
            }
        });
    }

    /** Compares a copy with the log that it has just replaced. */
    public void onMoved(ServerNode server, ReplicaEvent.Moved moved) {
        TopicPartition partition = moved.partition();
        SimDisk disk = server.node().disk();
        ReplicaLog source = ReplicaLog.read(disk, moved.source() + "/" + partition, 0);
        ReplicaLog copy = ReplicaLog.read(disk, moved.target() + "/" + partition, 0);
        CompactionRule rule = ruleOf(cluster.metadata().topicId(partition.topic()), partition);
        Function<String, Differences> wrong = which -> (offset, what) -> recorder.broken("wrong-copy",
                Scope.of(partition).at(offset), server.node() + " has replaced its log of " + partition + " in "
                        + moved.source() + " by a copy in " + moved.target() + ", but the " + which + " " + what);
        recorder.reachedIf(RunSituation.LOG_MOVED, !source.records().isEmpty());
        long startOffset = moved.log().startOffset();
        CommittedLog.of(source, startOffset, Long.MAX_VALUE).checkComplete(copy, rule, wrong.apply("copy"));
        CommittedLog.of(copy, startOffset, Long.MAX_VALUE).checkComplete(source, rule, wrong.apply("former log"));
    }

    @Override
    public void committed(SimNode node, Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
        TopicPartition partition = partition(directory);
        if (partition == null) {
            return;
        }
        CommittedLog log = log(topicId, partition);
        if (highWatermark > log.maxHighWatermark) {
            if (isReadAtOnce(partition.topic()) && node.disk().isDirectory(directory)) {
                // The responses that have waited for these records are checked next.
                ReplicaLog.forEachRecord(node.disk(), directory, log.maxHighWatermark,
                        passOn(node, topicId, partition, highWatermark));
            }
            log.advance(highWatermark, Nanos.toMillis(world.nowNanos()));
        }
        cluster.on(node).ifPresent(
                server -> highWatermarks.forEach(each -> each.onHighWatermark(server, partition, highWatermark)));
        // A leader that was just elected may have committed new records at the offsets of lost records.
        boolean mayReplaceRecords = recorder.isBeyondBudget()
                && changes.containsKey(new Replica(node, node.incarnation(), topicId, directory));
        if (highWatermark > log.endOffset || mayReplaceRecords) {
            Change change = change(node, topicId, directory);
            change.highWatermark = Math.max(change.highWatermark, highWatermark);
            change.lastStableOffset = lastStableOffset;
        }
    }

    @Override
    public void deleted(SimNode node, Uuid topicId, String directory, long logStartOffset) {
        TopicPartition partition = partition(directory);
        if (partition == null || cluster.metadata().newest().topics().topic(topicId) == null) {
            return;
        }

        CommittedLog log = log(topicId, partition);
        boolean isUploaded = tiers.allowsLocalStart(topicId, partition, logStartOffset);
        recorder.reachedIf(RunSituation.UPLOADED_SEGMENT_DELETED, isUploaded && logStartOffset > log.startOffset);
        recorder.reachedIf(RunSituation.SHARE_STATE_PRUNED,
                logStartOffset > log.startOffset && partition.topic().equals(InternalTopics.SHARE_GROUP_STATE));
        if (!isUploaded && logStartOffset > Math.max(log.startOffset, deletableBelow(topicId, partition))) {
            recorder.reachedIf(RunSituation.RETENTION_APPLIED,
                    !partition.topic().equals(InternalTopics.SHARE_GROUP_STATE));
            List<String> violations = retentions.of(partition.topic(), cluster.on(node).orElseThrow())
                    .map(check -> check.violation(node, directory, log.startOffset, logStartOffset,
                            skew.maxExpiryMs(node)))
                    .toList();
            if (!violations.contains(null)) {
                reportEarlyDeletion(node, topicId, partition, logStartOffset, violations.get(0));
            }
        }
        if (!isUploaded) {
            tiers.onExpired(topicId, partition, logStartOffset);
            recorder.logStartRaised(partition, topicId, logStartOffset);
        }
        log.startOffset = Math.max(log.startOffset, logStartOffset);
    }

    /**
     * A share coordinator may prune its log in the same turn that commits the newer snapshots. Commits are reported
     * only at the end of a turn, so pruning is checked again afterwards.
     */
    private void reportEarlyDeletion(SimNode node, Uuid topicId, TopicPartition partition, long logStartOffset,
            String violation) {
        Scope scope = Scope.of(partition).at(log(topicId, partition).startOffset);
        Runnable report =
                () -> recorder.broken("deleted-too-early", scope, node.name() + " of " + partition + " " + violation);
        if (!partition.topic().equals(InternalTopics.SHARE_GROUP_STATE)) {
            report.run();
            return;
        }
        world.probes().afterTurn(() -> {
            if (logStartOffset > deletableBelow(topicId, partition)) {
                report.run();
            }
        });
    }

    @Override
    public void refetched(SimNode node, Uuid topicId, String directory, String fileName) {
        recorder.reached(RunSituation.QUARANTINE_REFETCHED);
        String violation = QuarantineCheck.violation(node.disk(), directory, fileName,
                log(topicId, requireNonNull(partition(directory))).maxHighWatermark);
        if (violation != null) {
            recorder.broken("deleted-too-early", Scope.of(requireNonNull(partition(directory))),
                    node.name() + " treats " + directory + "/" + fileName + " as refetched, but " + violation);
        }
    }

    /** Checks a quarantined file that is about to be deleted because of its age. */
    public void onExpired(ServerNode server, RepairEvent.DeletedExpiredFile event) {
        if (cluster.metadata().newest().topics().topic(event.partition().topic()) == null) {
            return;
        }
        recorder.reached(RunSituation.QUARANTINE_EXPIRED);
        byte[] content = server.node().disk().content(event.path());
        String name = event.path().substring(event.path().lastIndexOf('/') + 1);
        long nowMs = skew.maxExpiryMs(server.node());
        if (retentions.of(event.partition().topic(), server)
                .noneMatch(retention -> retention.allowsDeletion(name, content, nowMs))) {
            recorder.broken("deleted-too-early", Scope.of(event.partition()),
                    server.node() + " deletes " + event.path() + ", which has not expired");
        }
    }

    /** Tells the history's checkers how far deletions have really gone. Call at the end of a run. */
    public void recordLogStarts() {
        for (TopicPartition partition : recorder.partitions()) {
            TopicImage topic = cluster.metadata().newest().topics().topic(partition.topic());
            if (topic != null && recorder.presentKey(partition) != null) {
                UploadedPartition uploaded = tiers.partition(topic.id(), partition.partition());
                long offset = Math.max(log(topic.id(), partition).startOffset,
                        Math.max(uploaded.expiredBelow, uploaded.deletedBelow));
                recorder.highestLogStart(partition, offset, ruleOf(topic.id(), partition).expiredBelow());
            }
        }
    }

    /** Checks that retention and uploads make progress. Call after the cluster has recovered. */
    public void checkBacklogs() {
        new BacklogCheck(world, cluster, tiers, skew, recorder).check();
    }

    /** Checks the markers of all transactions at the end of a run, when the last batches have been read. */
    public void checkMarkers() {
        world.runUntil(changes::isEmpty, Nanos.ofSeconds(10));
        if (!recorder.isBeyondBudget()) {
            markers.check(recorder);
        }
    }

    private void read(TopicPartition partition, Uuid topicId, RecordReader record) {
        if (!topicId.isZero()) {
            log(topicId, partition).commit(record.offset(), ReplicaLog.Entry.of(record), recorder.isBeyondBudget(),
                    differences(partition, "a client that reads " + partition));
            if (survival != null) {
                survival.onRead(partition, topicId, record);
            }
        }
    }

    private void findExpiration(String node, Uuid topicId, TopicPartition partition, RecordReader record) {
        if (partition.topic().equals(InternalTopics.TRANSACTION_STATE) && !record.hasValue()) {
            TransactionRecord tombstone = new TransactionRecordCodec().read(requireNonNull(record.key()), null);
            if (tombstone != null) {
                recorder.transactionalIds().expired(tombstone.transactionalId());
            }
        }
    }

    private void findJoiners(ChangedPartition partition) {
        if (recorder.excuses(ReplicaExcuse.DECLINED_ELECTION,
                partition.is().recovery() == LeaderRecoveryState.RECOVERING)) {
            return;
        }
        for (int broker : partition.is().isr()) {
            if (partition.was().isr().containsInt(broker)) {
                continue;
            }
            ServerNode server = cluster.broker(broker).orElseThrow();
            // A restarted broker is not the one that caught up; its registration removes it from the ISR.
            String directory = server.isRegistered() ? server.directoryOf(partition.partition()) : null;
            boolean mayDeclineToLead = directory != null && broker == partition.is().leader()
                    && (CorruptFiles.isMarkedIncomplete(server.node().disk(), directory)
                            || server.node().disk().isFile(directory + "/" + LogFileNames.UNVERIFIED_END));
            if (directory != null && !recorder.excuses(ReplicaExcuse.DECLINED_ELECTION, mayDeclineToLead)) {
                change(server.node(), partition.topic().id(), directory).joinedIsr = true;
            }
        }
    }

    private Change change(SimNode node, Uuid topicId, String directory) {
        return changes.computeIfAbsent(new Replica(node, node.incarnation(), topicId, directory), replica -> {
            world.in(BATCH_NANOS, () -> compareWhenComplete(replica));
            return new Change();
        });
    }

    /** While a compaction replaces segments, their files are incomplete. */
    private void compareWhenComplete(Replica replica) {
        SimNode node = replica.node;
        TopicPartition partition = partition(replica.directory);
        PartitionImage image =
                cluster.metadata().newest().topics().partition(replica.topicId, requireNonNull(partition).partition());
        if (broken || image == null || !node.running() || node.incarnation() != replica.incarnation
                || !node.disk().isDirectory(replica.directory)) {
            changes.remove(replica);
        } else if (ReplicaLog.isBeingReplaced(node.disk(), replica.directory)) {
            world.in(10 * BATCH_NANOS, () -> compareWhenComplete(replica));
        } else {
            compare(replica, partition, image, requireNonNull(changes.remove(replica)));
        }
    }

    private void compare(Replica replica, TopicPartition partition, PartitionImage state, Change change) {
        int leaderEpoch = state.leaderEpoch();
        CommittedLog log = log(replica.topicId, partition);
        long knownEndOffset = log.endOffset;
        // A broker may start to lead after newer leaders were elected. Then it may be missing their committed records.
        boolean isElected = change.electedInEpoch == leaderEpoch;
        boolean mustHaveAll = isElected || change.joinedIsr;
        ReplicaLog content =
                ReplicaLog.read(replica.node.disk(), replica.directory,
                        mustHaveAll || !change.compactions.isEmpty() ? 0 : knownEndOffset,
                        passOn(replica.node, replica.topicId, partition, change.highWatermark));
        String subject = replica.node.name() + ", which ";
        skipUploaded(replica.topicId, partition, content);
        if (survival != null && isElected) {
            survival.onElected(cluster.on(replica.node).orElseThrow(), replica.topicId, partition, state, content);
        }
        if (survival != null) {
            survival.onCommitted(replica.node.name(), replica.topicId, partition, content, change.highWatermark);
        }
        if (mustHaveAll && recorder.isBeyondBudget()) {
            log.endOffset = 0;
        } else if (mustHaveAll) {
            recorder.reachedIf(RunSituation.LEADER_ELECTED, isElected && log.endOffset > log.startOffset);
            recorder.reachedIf(RunSituation.ISR_JOINED, change.joinedIsr && log.endOffset > log.startOffset);
            String role = isElected ? "leads " + partition + " in epoch " + leaderEpoch
                    : "joins the ISR of " + partition;
            Differences wrong = differences(partition, subject + role + ",");
            boolean leadsWithCorruptLog =
                    state.isr().size() == 1 && CorruptFiles.isMarked(replica.node.disk(), replica.directory);
            log.checkComplete(content, ruleOf(replica.topicId, partition),
                    leadsWithCorruptLog ? exceptHoles(content, wrong) : wrong);
        }
        log.commit(content, change.highWatermark, recorder.isBeyondBudget(),
                differences(partition, subject + "shows records of " + partition + " as committed,"));
        if (change.highWatermark > knownEndOffset && !broken && !recorder.isBeyondBudget()) {
            checkTransactions(replica, partition, knownEndOffset, change);
        }
        // A record that is committed but not read yet may be the reason of a removal.
        if (!broken && !recorder.isBeyondBudget() && log.endOffset >= log.maxHighWatermark) {
            change.compactions.forEach(compacted -> checkCompaction(replica, content, compacted));
        }
    }

    /** Ignores the records that are missing before the end of a log. They are checked again at the end of the run. */
    private Differences exceptHoles(ReplicaLog content, Differences wrong) {
        return (offset, what) -> {
            boolean isInHole = offset < content.endOffset() && !content.records().containsKey(offset);
            if (!recorder.excuses(ReplicaExcuse.CORRUPT_LEADER, isInHole)) {
                wrong.add(offset, what);
            }
        };
    }

    private Consumer<RecordReader> passOn(SimNode node, Uuid topicId, TopicPartition partition, long highWatermark) {
        return record -> {
            if (record.offset() < highWatermark) {
                observers.forEach(each -> each.committed(node.name(), topicId, partition, record));
            }
        };
    }

    /** A truncation may have removed a part of the compacted range since. */
    private void checkCompaction(Replica replica, ReplicaLog content, LogEvent.Compacted compacted) {
        TopicPartition partition = compacted.partition();
        recorder.reachedIf(RunSituation.RECORDS_COMPACTED,
                content.records().tailMap(compacted.firstOffset()).keySet().stream()
                        .takeWhile(offset -> offset <= compacted.lastOffset())
                        .count() <= compacted.lastOffset() - compacted.firstOffset());
        log(replica.topicId, partition).checkRange(content, Math.max(compacted.firstOffset(), content.firstOffset()),
                Math.min(compacted.lastOffset() + 1, content.endOffset()), ruleOf(replica.topicId, partition),
                (offset, what) -> {
                    if (!recorder.isDiscarded(partition, offset)) {
                        recorder.broken("wrong-compaction", Scope.of(partition).at(offset),
                                replica.node + " has compacted " + partition + ", and now " + what);
                    }
                });
    }

    private void checkTransactions(Replica replica, TopicPartition partition, long fromOffset, Change change) {
        if (recorder.isTransactional(partition.topic()) || partition.topic().equals(MarkerCheck.DECISIONS_TOPIC)) {
            ReplicaLog.forEachRecord(replica.node.disk(), replica.directory, fromOffset, record -> {
                if (record.batch().nextOffset() <= change.highWatermark) {
                    markers.committed(partition, record);
                }
            });
            CommittedLog log = log(replica.topicId, partition);
            long expected =
                    log.maxLastStableOffset(change.highWatermark, offset -> recorder.isDiscarded(partition, offset));
            recorder.reachedIf(RunSituation.STABLE_OFFSET_HELD, expected < change.highWatermark);
            boolean mayBeLower = recorder.excuses(ReplicaExcuse.STABLE_OFFSET_OF_CORRUPT_LOG,
                    CorruptFiles.isMarked(replica.node.disk(), replica.directory));
            // Replicas delete the first records of an open transaction at different times.
            long minExpected = mayBeLower ? 0 : log.firstOpenOffset(change.highWatermark);
            boolean isTooHigh = change.lastStableOffset > expected
                    && !recorder.excuses(ReplicaExcuse.STABLE_OFFSET_OF_CORRUPT_LOG,
                            CorruptFiles.isMarkedUnreplayed(replica.node.disk(), replica.directory));
            if (isTooHigh || change.lastStableOffset < minExpected) {
                recorder.broken("wrong-stable-offset", Scope.of(partition),
                        replica.directory + " has the last stable offset "
                                + change.lastStableOffset + " instead of " + expected + ", and the high watermark "
                                + change.highWatermark);
            }
        }
    }

    /** Reports the first difference of a run. The others follow from it. */
    private Differences differences(TopicPartition partition, String subject) {
        return (offset, what) -> {
            // Beyond the fault budget, only different records of the same epoch get here, which no discard explains.
            if (!broken && (recorder.isBeyondBudget() || !recorder.isDiscarded(partition, offset))) {
                broken = true;
                recorder.broken("replicas-differ", Scope.of(partition).at(offset), subject + " " + what);
            }
        };
    }

    CommittedLog log(Uuid topicId, TopicPartition partition) {
        return logs.computeIfAbsent(Map.entry(topicId, partition), unseen -> new CommittedLog());
    }

    /** The partition of a log, or null for a future replica, which clients cannot read. */
    public static @Nullable TopicPartition partition(String directory) {
        return LogFileNames.partitionOf(directory.substring(directory.lastIndexOf('/') + 1));
    }
}
