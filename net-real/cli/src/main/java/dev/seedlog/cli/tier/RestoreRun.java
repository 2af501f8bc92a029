package dev.seedlog.cli.tier;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.cli.tier.StoreSession.Result;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.TopicDescription;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finishes restoring a topic from tiered storage after the topic has been created. Every step is safe to repeat. */
final class RestoreRun {

    /** A leader that has waited long looks for its first manifest only so often, by default. */
    private static final Duration LEADER_BACKOFF = Duration.ofSeconds(30);

    private final ClientSession cluster;
    private final Bucket target;
    private final RestorePlan plan;
    private final TopicDescription topic;

    /** @param target the location of the new cluster */
    RestoreRun(ClientSession cluster, Bucket target, RestorePlan plan, Uuid topicId) {
        this.cluster = cluster;
        this.target = target;
        this.plan = plan;
        SortedMap<String, String> configs = new TreeMap<>(plan.configs());
        // It grows with the number of partitions, and each of them gets a manifest.
        configs.remove(RestorePlan.OFFSETS);
        this.topic = new TopicDescription(plan.name(), topicId, plan.source().partitions().size(), configs);
    }

    /** Whether no partition has a first manifest from another source. */
    boolean hasSameSource() {
        return !target.session.map(plan.source().partitions(), this::hasSameSource).contains(false);
    }

    private boolean hasSameSource(RestoreSource.Partition partition) {
        Result<PartitionManifest> written = target.session
                .call(done -> objectsOf(partition).readManifest(BucketLayout.RESTORED, done));
        if (written.failedWith(StoreError.Kind.NOT_FOUND)) {
            return true;
        }
        List<RemoteSegment> before = written.get().segments().all();
        List<RemoteSegment> now = partition.segments().all();
        return before.isEmpty() || now.isEmpty()
                || before.getLast().origin().equals(now.getLast().origin());
    }

    /** Gives each partition its first manifest, and waits until its leader serves the records. */
    void complete() {
        List<RestoreSource.Partition> partitions = plan.source().partitions().stream()
                .filter(partition -> partition.segments().endOffset() > 0).toList();
        target.session.map(partitions, this::putManifest).stream()
                .filter(put -> !put.failedWith(StoreError.Kind.CONDITION_FAILED)).forEach(Result::get);
        partitions.forEach(this::awaitServed);
        // A tool that copies settings, such as MirrorMaker, would otherwise create a topic that waits for a restore.
        cluster.start("remove " + RestorePlan.OFFSETS + " from topic '" + topic.name() + "'",
                ConfigCalls.alterTopic(topic.name(), Collections.singletonMap(RestorePlan.OFFSETS, null))).check();
    }

    private Result<String> putManifest(RestoreSource.Partition partition) {
        PartitionObjects objects = objectsOf(partition);
        byte[] manifest = partition.manifest().restoredAs(topic, partition.url()).encode();
        return target.session.call(done -> objects.store().put(objects.key(BucketLayout.RESTORED),
                BufferSlice.of(manifest), PutCondition.IF_ABSENT, done));
    }

    private PartitionObjects objectsOf(RestoreSource.Partition partition) {
        return target.objectsOf(new TopicPartition(topic.name(), partition.number()), topic.id());
    }

    private void awaitServed(RestoreSource.Partition source) {
        TopicPartition partition = new TopicPartition(topic.name(), source.number());
        long startOffset = cluster.start("get the start of " + partition,
                RecordCalls.offset(partition, RecordCalls.EARLIEST), cluster.timeout().plus(LEADER_BACKOFF)).get();
        for (RemoteSegment first : source.segments().between(startOffset,
                Math.min(startOffset + 1, source.segments().endOffset()))) {
            Pending<Void> read = cluster.start("read " + partition + " at offset " + startOffset,
                    RecordCalls.awaitBatch(partition, startOffset));
            CommandFailure failure = read.failure();
            // Retention may have moved the start meanwhile.
            if (failure != null && read.error() != ErrorCode.OFFSET_OUT_OF_RANGE) {
                throw new CommandFailure(failure.kind(), failure.getMessage() + "; the brokers must be able to read "
                        + first.origin() + " with their own endpoint and credentials (see the leader's log)");
            }
        }
    }
}
