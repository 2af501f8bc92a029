package dev.seedlog.sim.oracle.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerCluster;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.ReplicaExcuse;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.store.StoreObserver;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentIndex;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks each object store write when it takes effect. A partition's manifest (its list of remote segments) may list
 * only objects that match the committed log, and may drop records only as retention allows. An object may be deleted
 * only if its records have expired or are listed elsewhere. It follows that records below the end offset of any
 * manifest are safe, and replicas need not keep them locally.
 */
public final class TierWatch implements StoreObserver, ReplicaWatch.Observer {

    private final ServerCluster cluster;
    private final ReplicaWatch replicas;
    private final Recorder recorder;
    private final Map<Map.Entry<Uuid, Integer>, UploadedPartition> partitions = new HashMap<>();
    private final Set<Uuid> deletedTopics = new HashSet<>();
    private final Set<String> corruptTopics = new HashSet<>();
    private final Set<String> reportedKinds = new HashSet<>();

    TierWatch(SimWorld world, ServerCluster cluster, ReplicaWatch replicas, Recorder recorder) {
        this.cluster = cluster;
        this.replicas = replicas;
        this.recorder = recorder;
        world.objectStore().observe(this);
        cluster.metadata().whenNewer(this::onMetadata);
    }

    private void onMetadata(MetadataImage before, MetadataImage after) {
        if (before.configs() != after.configs() || before.topics().byId().size() != after.topics().byId().size()) {
            before.topics().byId().keySet().stream().filter(id -> after.topics().topic(id) == null)
                    .forEach(deletedTopics::add);
        }
    }

    public void allowCorruptObjects(String topic) {
        corruptTopics.add(topic);
    }

    /** A fault of the plan has changed an object. */
    public void onFault(String url) {
        ObjectUrl object = requireNonNull(ObjectUrl.parse(url));
        partition(object.topicId(), object.partition()).isManifestCorrupt |=
                object.file().equals(BucketLayout.MANIFEST);
    }

    boolean mayBeCorrupt(String topic) {
        return corruptTopics.contains(topic);
    }

    UploadedPartition partition(Uuid topicId, int partition) {
        return partitions.computeIfAbsent(Map.entry(topicId, partition), unseen -> new UploadedPartition());
    }

    /** Whether a replica may start its local log at this offset, because of what a manifest has said. */
    boolean allowsLocalStart(Uuid topicId, TopicPartition partition, long offset) {
        MetadataImage image = cluster.metadata().newest();
        TopicImage topic = image.topics().topic(topicId);
        return offset <= partition(topicId, partition.partition()).maxListedEnd
                || (topic != null && offset <= TopicTiering.of(image, topic).restoredOffset(partition.partition()));
    }

    /** A replica has deleted records that no manifest lists, by the rules for a topic without tiers. */
    void onExpired(Uuid topicId, TopicPartition partition, long belowOffset) {
        UploadedPartition uploaded = partition(topicId, partition.partition());
        uploaded.expiredBelow = Math.max(uploaded.expiredBelow, belowOffset);
    }

    @Override
    public void committed(String node, Uuid topicId, TopicPartition partition, RecordReader record) {
        RecordBatch batch = record.batch();
        if (record.offset() == batch.baseOffset() && cluster.hasObjectStore()) {
            partition(topicId, partition.partition()).batches.put(batch.baseOffset(),
                    new UploadedPartition.Batch(batch.nextOffset(), batch.sizeBytes(), batch.maxTimestamp()));
            partition(topicId, partition.partition()).history.onRecord(batch.partitionLeaderEpoch(), record.offset());
        }
    }

    @Override
    public void onWritten(String node, String url, byte[] content) {
        checkLocation(node, "writes", url);
        ObjectUrl object = ObjectUrl.parse(url);
        if (object == null) {
            return;
        }
        UploadedPartition uploaded = partition(object.topicId(), object.partition());
        uploaded.prefix = object.prefix();
        uploaded.objects.put(object.file(), content);
        TopicImage topic = cluster.metadata().newest().topics().topic(object.topicId());
        if (topic != null && object.file().equals(BucketLayout.MANIFEST)) {
            onManifest(node, topic, uploaded, PartitionManifest.decode(content));
        }
    }

    @Override
    public void onDeleted(String node, String url) {
        checkLocation(node, "deletes", url);
        ObjectUrl object = ObjectUrl.parse(url);
        if (object == null) {
            return;
        }
        UploadedPartition uploaded = partition(object.topicId(), object.partition());
        uploaded.objects.remove(object.file());
        TopicImage topic = cluster.metadata().newest().topics().topic(object.topicId());
        SegmentName name = SegmentName.ofKey(url);
        recorder.reachedIf(RunSituation.LIVE_TOPIC_OBJECT_DELETED, topic != null);
        recorder.reachedIf(RunSituation.DELETED_TOPIC_OBJECT_DELETED, topic == null);
        if (topic != null && (name == null || uploaded.lists(name))) {
            broken("deleted-listed-object", Scope.of(new TopicPartition(topic.name(), object.partition())),
                    node + " deletes " + url + ", which the partition needs");
        } else if (topic != null && !isDispensable(requireNonNull(name), object, uploaded)) {
            broken("deleted-too-early", Scope.of(new TopicPartition(topic.name(), object.partition())),
                    node + " deletes " + url + ", whose records have not expired, and are in no listed object");
        } else if (topic == null && !deletedTopics.contains(object.topicId())
                && cluster.named(node).filter(server -> server.isOfHistory(cluster.metadata())).isPresent()) {
            broken("deleted-listed-object", Scope.of(Subject.node(node)),
                    node + " deletes " + url + ", although its cluster has not deleted that topic");
        }
    }

    private boolean isDispensable(SegmentName name, ObjectUrl object, UploadedPartition uploaded) {
        boolean isCoveredByListedSegments = uploaded.manifest != null
                && name.endOffset() > uploaded.manifest.quarantinedBelow() && name.endOffset() <= uploaded.maxListedEnd;
        return name.leaderEpoch() < turnOffEpoch(object.topicId(), object.partition())
                || name.endOffset() <= uploaded.deletedBelow || isCoveredByListedSegments;
    }

    private int turnOffEpoch(Uuid topicId, int partition) {
        return cluster.metadata().newest().storage().turnOffEpoch(topicId, partition);
    }

    private void checkLocation(String node, String verb, String url) {
        if (cluster.named(node).filter(server -> !server.hasHadLocationOf(url)).isPresent()) {
            broken("foreign-object", Scope.of(Subject.node(node)),
                    node + " " + verb + " " + url + ", which is outside of its cluster's location");
        }
    }

    private void onManifest(String node, TopicImage topic, UploadedPartition uploaded, PartitionManifest next) {
        TopicPartition partition = new TopicPartition(topic.name(), next.partition());
        PartitionManifest last = uploaded.manifest;
        RemoteSegments listed = next.segments();
        String subject = node + " writes a manifest of " + partition + " in epoch " + next.leaderEpoch();
        int turnOffEpoch = turnOffEpoch(topic.id(), next.partition());
        boolean isAfterTurnOff = last == null ? turnOffEpoch > 0
                : last.isDisabled() || last.leaderEpoch() < Math.min(turnOffEpoch, next.leaderEpoch());
        boolean isFromFormerLeader = last != null && next.leaderEpoch() < last.leaderEpoch();
        if (last != null && !recorder.excuses(ReplicaExcuse.CORRUPT_MANIFEST,
                (uploaded.isManifestCorrupt && isFromFormerLeader) || mayBeCorrupt(topic.name()))) {
            checkSuccessor(last, next, isAfterTurnOff,
                    (offset, what) -> broken("wrong-manifest", Scope.of(partition).at(offset),
                            subject + ", " + what));
        }
        recorder.reachedIf(RunSituation.TIERING_DISABLED, next.isDisabled());
        if (next.isDisabled() && next.leaderEpoch() > turnOffEpoch) {
            broken("wrong-manifest", Scope.of(partition), subject + " that turns tiering off, but the topic has it on");
        }
        if (isAfterTurnOff || next.isDisabled()) {
            uploaded.expiredBelow = Math.max(uploaded.expiredBelow, uploaded.maxListedEnd);
        }
        for (RemoteSegment segment : listed.all()) {
            if (!segment.isRestored() && !uploaded.lists(segment.name())) {
                checkSegment(topic.id(), partition, segment, listed.startOffset(), subject);
            }
        }
        uploaded.history.check(listed,
                (offset, what) -> broken("wrong-manifest", Scope.of(partition).at(offset), subject + ", " + what));
        checkStart(node, topic, next, subject);
        recorder.logStartRaised(partition, topic.id(), listed.startOffset());
        uploaded.manifest = next;
        uploaded.isManifestCorrupt = false;
        uploaded.expiredBelow = Math.max(uploaded.expiredBelow, listed.startOffset());
        uploaded.deletedBelow = Math.max(uploaded.deletedBelow, next.deletedBelow());
        uploaded.maxListedEnd = Math.max(uploaded.maxListedEnd, listed.endOffset());
    }

    private void checkSuccessor(PartitionManifest last, PartitionManifest next, boolean isAfterTurnOff,
            Differences wrong) {
        long endOffset = next.segments().endOffset();
        recorder.reachedIf(RunSituation.MANIFEST_TAKEN_OVER,
                next.leaderEpoch() != last.leaderEpoch() && !last.segments().all().isEmpty());
        if (next.leaderEpoch() < last.leaderEpoch()) {
            wrong.add(endOffset, "after a manifest from epoch " + last.leaderEpoch());
        } else if (endOffset < last.segments().endOffset() && !isAfterTurnOff
                && !last.segments().all().isEmpty() && !recorder.isBeyondBudget()) {
            wrong.add(endOffset,
                    "which drops the committed offsets " + endOffset + " to " + (last.segments().endOffset() - 1));
        }
    }

    private void checkSegment(Uuid topicId, TopicPartition partition, RemoteSegment segment, long startOffset,
            String subject) {
        UploadedPartition uploaded = partition(topicId, partition.partition());
        byte[] batches = uploaded.batchesOf(segment.name());
        byte[] index = uploaded.indexOf(segment.name());
        Differences wrong = (offset, what) -> broken("wrong-upload", Scope.of(partition).at(offset),
                subject + ", whose segment " + segment.name() + " " + what);
        if (batches == null || index == null) {
            wrong.add(segment.baseOffset(), "is missing an object");
        } else if (batches.length != segment.sizeBytes() || index.length != segment.indexBytes()) {
            wrong.add(segment.baseOffset(), "has an object of the wrong size");
        } else {
            SegmentIndex decoded = SegmentIndex.decode(index);
            recorder.reachedIf(RunSituation.ABORT_UPLOADED, !recorder.isBeyondBudget() && !decoded.aborted().isEmpty());
            new UploadCheck(replicas.log(topicId, partition), replicas.ruleOf(topicId, partition),
                    recorder.isBeyondBudget(), offset -> recorder.isInDiscardedBatch(partition, offset), wrong)
                    .check(segment, startOffset, batches, decoded);
        }
    }

    private void checkStart(String node, TopicImage topic, PartitionManifest next, String subject) {
        TopicPartition partition = new TopicPartition(topic.name(), next.partition());
        UploadedPartition uploaded = partition(topic.id(), next.partition());
        long startOffset = next.segments().startOffset();
        long fromOffset = Math.max(uploaded.expiredBelow, replicas.deletableBelow(topic.id(), partition));
        ServerNode writer = cluster.named(node).orElse(null);
        if (startOffset <= fromOffset || writer == null || recorder.isBeyondBudget()
                || (mayBeCorrupt(topic.name()) && next.quarantinedBelow() >= startOffset)) {
            return;
        }
        recorder.reached(RunSituation.MANIFEST_DROPPED_RECORDS);
        long bytesBehind = uploaded.batches.tailMap(startOffset).values().stream()
                .mapToLong(UploadedPartition.Batch::sizeBytes).sum();
        long nowMs = replicas.maxClockMs();
        long uncommittedBytes = uncommittedBytes(writer, topic, next, uploaded);
        List<String> violations = replicas.retentionsOf(topic.name(), writer).map(check -> check.violation(
                uploaded.batches.subMap(fromOffset, startOffset).values(), bytesBehind + uncommittedBytes, nowMs,
                replicas.maxWriteAgeMs()))
                .toList();
        if (!violations.contains(null)) {
            broken("deleted-too-early", Scope.of(partition).at(fromOffset),
                    subject + " that starts at offset " + startOffset + ", and so " + violations.get(0));
        }
    }

    /** The size of the writer's log after the committed batches. A former leader may have truncated any amount. */
    private long uncommittedBytes(ServerNode writer, TopicImage topic, PartitionManifest manifest,
            UploadedPartition uploaded) {
        PartitionImage state = topic.partitions().get(manifest.partition());
        String directory = writer.directoryOf(new TopicPartition(topic.name(), manifest.partition()));
        if (state == null || state.leaderEpoch() != manifest.leaderEpoch() || directory == null
                || !writer.isRegistered()) {
            return Integer.MAX_VALUE;
        }
        return ReplicaLog.sizeFrom(writer.node().disk(), directory,
                uploaded.batches.isEmpty() ? 0 : uploaded.batches.lastEntry().getValue().endOffset());
    }

    /** Reports the first violation of a kind. The others follow from it. */
    private void broken(String kind, Scope scope, String what) {
        if (reportedKinds.add(kind)) {
            recorder.broken(kind, scope, what);
        }
    }
}
