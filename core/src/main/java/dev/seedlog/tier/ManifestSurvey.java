package dev.seedlog.tier;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.log.TieredMarker;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Compares a store that has no stamp yet with the cluster's logs, one manifest after the other. */
final class ManifestSurvey {
    private final TierContext context;
    private final TaskSteps steps;
    private final Deque<Expectation> unread = new ArrayDeque<>();
    private final StoreDone<Optional<TopicPartition>> done;

    private record Expectation(TopicPartition partition, Uuid topicId, long minEndOffset) {
    }

    /**
     * Prepares a survey.
     *
     * @param done gets the first partition whose manifest or records the store lacks, if there is one
     */
    ManifestSurvey(TierContext context, TaskSteps steps, StoreDone<Optional<TopicPartition>> done) {
        this.context = context;
        this.steps = steps;
        this.done = done;
    }

    /** Expects the records that this broker, on any shard, has deleted after their upload. */
    void expectOwnUploads() {
        forEachTiered((partition, topicId) -> {
            int turnOffEpoch = turnOffEpoch(partition, topicId);
            for (String directory : context.logDirs) {
                TieredMarker.reliedOnBelow(context.env.disk(), directory + "/" + partition, turnOffEpoch)
                        .ifPresent(offset -> unread.add(new Expectation(partition, topicId, offset)));
            }
        });
        readNext();
    }

    /** Expects a manifest of each tiered partition, which shows that all their leaders use this store. */
    void expectAllPartitions() {
        forEachTiered((partition, topicId) -> unread.add(new Expectation(partition, topicId, 0)));
        readNext();
    }

    private void forEachTiered(BiConsumer<TopicPartition, Uuid> action) {
        MetadataImage image = context.metadata.image();
        image.topics().byId().values().stream().filter(topic -> image.configs().isTiered(topic.name()))
                .forEach(topic -> topic.partitions().keySet()
                        .forEach(number -> action.accept(new TopicPartition(topic.name(), number), topic.id())));
    }

    private void readNext() {
        Expectation next = unread.poll();
        if (next == null) {
            done.onSuccess(Optional.empty());
            return;
        }
        context.objectsOf(next.partition, next.topicId).readManifest(BucketLayout.MANIFEST, steps.then(manifest -> {
            if (manifest.isDisabled() || manifest.segments().endOffset() >= next.minEndOffset) {
                readNext();
            } else {
                searchSegments(next);
            }
        }, error -> {
            switch (error.kind()) {
                case NOT_FOUND -> searchSegments(next);
                // Its leader can rebuild it only after this survey.
                case DAMAGED -> readNext();
                default -> done.onFailure(error);
            }
        }));
    }

    /** A lost or outdated manifest is rebuilt only after this survey, so the segments must identify the store. */
    private void searchSegments(Expectation expected) {
        Optional<TopicPartition> lacking = Optional.of(expected.partition);
        if (expected.minEndOffset == 0) {
            done.onSuccess(lacking);
            return;
        }
        context.objectsOf(expected.partition, expected.topicId).list(0, expected.minEndOffset, steps.then(listing -> {
            if (listing.stream().anyMatch(object -> isLastUpload(object.key(), expected))) {
                readNext();
            } else {
                done.onSuccess(lacking);
            }
        }, done::onFailure));
    }

    /** Whether an object completes an upload of the last expected record. An index is put after its batches. */
    private boolean isLastUpload(String key, Expectation expected) {
        SegmentName name = SegmentName.ofKey(key);
        return name != null && key.endsWith(BucketLayout.INDEX_SUFFIX) && name.baseOffset() < expected.minEndOffset
                && name.endOffset() >= expected.minEndOffset
                && name.leaderEpoch() >= turnOffEpoch(expected.partition, expected.topicId);
    }

    private int turnOffEpoch(TopicPartition partition, Uuid topicId) {
        return context.metadata.image().storage().turnOffEpoch(topicId, partition.partition());
    }
}
