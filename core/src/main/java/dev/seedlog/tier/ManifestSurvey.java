package dev.seedlog.tier;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.log.TieredMarker;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.tier.bucket.BucketLayout;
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
     * @param done gets the first partition whose manifest is missing or ends too early, if there is one
     */
    ManifestSurvey(TierContext context, TaskSteps steps, StoreDone<Optional<TopicPartition>> done) {
        this.context = context;
        this.steps = steps;
        this.done = done;
    }

    /** Expects the records that this broker, on any shard, has deleted after their upload. */
    void expectOwnUploads() {
        forEachTiered((partition, topicId) -> {
            int turnOffEpoch = context.metadata.image().storage().turnOffEpoch(topicId, partition.partition());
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
                done.onSuccess(Optional.of(next.partition));
            }
        }, error -> {
            switch (error.kind()) {
                case NOT_FOUND -> done.onSuccess(Optional.of(next.partition));
                // Its leader can rebuild it only after this survey.
                case DAMAGED -> readNext();
                default -> done.onFailure(error);
            }
        }));
    }
}
