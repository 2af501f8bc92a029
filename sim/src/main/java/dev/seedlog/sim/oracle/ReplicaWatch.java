package dev.seedlog.sim.oracle;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.cluster.ChangedPartition;
import dev.seedlog.sim.cluster.CommittedMetadata;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ReplicaLog.Entry;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.Recorder;
import dev.seedlog.simworld.LogObserver;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Compares each replica with the {@link CommittedLog} of its partition: a leader after its election, and a broker when
 * it joins the ISR. Each record that a client reads is compared, too.
 *
 * <p>Beyond the fault budget, committed records may be lost. Then only records with the same offset and leader epoch
 * are compared.
 */
public final class ReplicaWatch implements LogObserver {

    private static final int NOT_ELECTED = -1;
    /** Changes of a replica within this time are compared together. */
    private static final long BATCH_NANOS = 1_000_000;

    private final SimWorld world;
    private final ServerCluster cluster;
    private final CommittedMetadata metadata;
    private final Recorder recorder;
    private final Map<Map.Entry<Uuid, TopicPartition>, CommittedLog> logs = new HashMap<>();
    private final Map<Replica, Change> changed = new LinkedHashMap<>();
    /** The changes that are compared when a compaction has replaced its segments. */
    private final List<Change> postponed = new ArrayList<>();
    private final TransactionWatch transactions;
    private final List<ConfigsImage> configs = new ArrayList<>();
    /** The node incarnation of each broker that registered last. */
    private final Map<Integer, Integer> registered = new TreeMap<>();
    private boolean broken;

    private record Replica(SimNode node, int incarnation, Uuid topicId, String directory) {
    }

    /** The events of a replica since the last comparison. */
    private static final class Change {
        private int electedIn = NOT_ELECTED;
        private boolean joined;
        private long highWatermark;
        private long lastStableOffset;
    }

    /** Observes all logs of a new cluster. */
    public ReplicaWatch(SimWorld world, ServerCluster cluster, Recorder recorder) {
        this.world = world;
        this.cluster = cluster;
        this.metadata = cluster.metadata();
        this.recorder = recorder;
        this.transactions = new TransactionWatch(recorder);
        world.probes().observeLogs(this);
        recorder.observeReads(this::read);
        configs.add(metadata.newest().configs());
        metadata.whenRegisters(broker ->
                registered.put(broker, cluster.broker(broker).orElseThrow().node().incarnation()));
        metadata.whenNewer((before, after) -> {
            if (before.configs() != after.configs()) {
                configs.add(after.configs());
            }
            ChangedPartition.forEach(before, after, this::look);
        });
    }

    @Override
    public void leads(SimNode node, Uuid topicId, String directory, int leaderEpoch) {
        change(node, topicId, directory).electedIn = leaderEpoch;
    }

    @Override
    public void committed(SimNode node, Uuid topicId, String directory, long highWatermark, long lastStableOffset) {
        TopicPartition partition = partition(directory);
        if (partition != null && highWatermark > log(topicId, partition).endOffset) {
            Change change = change(node, topicId, directory);
            change.highWatermark = Math.max(change.highWatermark, highWatermark);
            change.lastStableOffset = lastStableOffset;
        }
    }

    @Override
    public void deleted(SimNode node, Uuid topicId, String directory, long logStartOffset) {
        TopicPartition partition = partition(directory);
        if (partition == null || metadata.newest().topics().topic(topicId) == null
                || logStartOffset <= log(topicId, partition).startOffset) {
            return;
        }
        CommittedLog log = log(topicId, partition);
        String wrong = logStartOffset <= recorder.deletedBefore(partition, topicId) ? null : "";
        // The broker may still use an earlier configuration.
        for (int i = configs.size() - 1; i >= 0 && wrong != null; i--) {
            wrong = new RetentionCheck(configs.get(i), partition.topic())
                    .wrong(node, directory, log.startOffset, logStartOffset);
        }
        log.startOffset = logStartOffset;
        if (wrong != null) {
            recorder.broken("deleted-too-early", node.name() + " of " + partition + " " + wrong);
        }
    }

    private void read(TopicPartition partition, Uuid topicId, RecordReader record) {
        if (!topicId.isZero()) {
            log(topicId, partition).commit(record.offset(), Entry.of(record), recorder.isBeyondBudget(),
                    what -> report("a client that reads " + partition + " " + what));
        }
    }

    /** Reports the first difference of a run. The others follow from it. */
    private void report(String what) {
        if (!broken) {
            broken = true;
            recorder.broken("replicas-differ", what);
        }
    }

    private void look(ChangedPartition partition) {
        for (int broker : partition.is().isr()) {
            if (!partition.was().isr().containsInt(broker) && metadata.isRegistered(broker)) {
                ServerNode server = cluster.broker(broker).orElseThrow();
                String directory = server.directoryOf(partition.partition());
                // A restarted broker is not the one that caught up; its registration removes it from the ISR.
                boolean isSame = registered.getOrDefault(broker, -1) == server.node().incarnation();
                if (server.node().running() && isSame && directory != null) {
                    change(server.node(), partition.topic().id(), directory).joined = true;
                }
            }
        }
    }

    private Change change(SimNode node, Uuid topicId, String directory) {
        if (changed.isEmpty()) {
            world.in(BATCH_NANOS, this::compare);
        }
        return changed.computeIfAbsent(new Replica(node, node.incarnation(), topicId, directory),
                unseen -> new Change());
    }

    private CommittedLog log(Uuid topicId, TopicPartition partition) {
        return logs.computeIfAbsent(Map.entry(topicId, partition), unseen -> new CommittedLog());
    }

    /** The partition of a log, or null for a future replica, which clients cannot read. */
    private static TopicPartition partition(String directory) {
        return LogFileNames.partitionOf(directory.substring(directory.lastIndexOf('/') + 1));
    }

    private void compare() {
        Map<Replica, Change> all = new LinkedHashMap<>(changed);
        changed.clear();
        all.forEach(this::compareWhenComplete);
    }

    /** While a compaction replaces segments, their files are incomplete. */
    private void compareWhenComplete(Replica replica, Change change) {
        postponed.remove(change);
        if (broken || !isThere(replica)) {
            return;
        }
        if (ReplicaLog.isBeingReplaced(replica.node.disk(), replica.directory)) {
            postponed.add(change);
            world.in(10 * BATCH_NANOS, () -> compareWhenComplete(replica, change));
        } else {
            compare(replica, change);
        }
    }

    private boolean isThere(Replica replica) {
        return replica.node.running() && replica.node.incarnation() == replica.incarnation
                && replica.node.disk().isDirectory(replica.directory) && metadata.newest().topics()
                        .partition(replica.topicId, partition(replica.directory).partition()) != null;
    }

    private void compare(Replica replica, Change change) {
        TopicPartition partition = partition(replica.directory);
        CommittedLog log = log(replica.topicId, partition);
        PartitionImage newest = metadata.newest().topics().partition(replica.topicId, partition.partition());
        // A broker may start to lead after newer leaders were elected. Then it may lack their committed records.
        boolean elected = change.electedIn == newest.leaderEpoch();
        boolean whole = elected || change.joined;
        ReplicaLog content = ReplicaLog.read(replica.node.disk(), replica.directory, whole ? 0 : log.endOffset);
        boolean mayLose = recorder.isBeyondBudget();
        Consumer<String> wrong = what -> report(replica.node.name() + ", which "
                + (elected ? "leads " + partition + " in epoch " + change.electedIn : change.joined
                        ? "joins the ISR of " + partition : "shows records of " + partition + " as committed")
                + ", " + what);
        if (whole && mayLose) {
            log.endOffset = 0;
        } else if (whole) {
            log.checkComplete(content, configs.stream().anyMatch(each ->
                    RetentionCheck.compacts(each, partition.topic())), wrong);
        }
        log.commit(content, change.highWatermark, mayLose, wrong);
        if (!broken && !mayLose) {
            transactions.committed(partition, replica.node.disk(), replica.directory, log.startOffset,
                    change.highWatermark, change.lastStableOffset);
        }
    }

    /** Checks the markers of all transactions at the end of a run, when the last batches have been read. */
    public void checkMarkers() {
        world.runUntil(postponed::isEmpty, Nanos.ofSeconds(10));
        transactions.checkMarkers();
    }
}
