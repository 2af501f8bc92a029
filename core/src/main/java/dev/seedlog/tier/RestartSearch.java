package dev.seedlog.tier;

import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.RemoteLog;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the end of an uploaded segment at which a follower can begin its log, and reads the producers' state there. */
final class RestartSearch {
    private final PartitionTier tier;
    private final TaskSteps steps;
    private final long minOffset;
    private final int leaderEpoch;
    private final @Nullable ProducerSnapshot ofLeader;
    private final Consumer<RemoteLog.@Nullable RestartPoint> done;
    /** The offset at which the follower begins if no state is found. */
    private long fallbackOffset;
    /** The end of the uploads. During an outage, the leader's word counts that it has verified them. */
    private long uploadedEndOffset = Long.MAX_VALUE;

    /** Prepares a search as {@link RemoteLog#findRestartPoint} describes it. */
    RestartSearch(PartitionTier tier, long minOffset, int leaderEpoch, @Nullable ProducerSnapshot ofLeader,
            Consumer<RemoteLog.@Nullable RestartPoint> done) {
        this.tier = tier;
        this.steps = new TaskSteps(tier.context, "read the producers for a follower");
        this.minOffset = minOffset;
        this.leaderEpoch = leaderEpoch;
        this.ofLeader = ofLeader;
        this.done = done;
    }

    void start() {
        tier.count(TierMeter.RESTART_REQUESTS, 1);
        if (prefersLeader() && !hasRecords()) {
            steps.run(this::endWithoutStore);
        } else {
            tier.objects.readManifest(BucketLayout.MANIFEST, steps.then(this::onManifest, error -> {
                uploadedEndOffset = error.kind() == StoreError.Kind.NOT_FOUND ? 0 : Long.MAX_VALUE;
                fail(error);
            }));
        }
    }

    private boolean prefersLeader() {
        return ofLeader != null && !tier.context.settings.skipsAllUploaded();
    }

    private boolean hasRecords() {
        return tier.log.logEndOffset() > tier.log.logStartOffset();
    }

    private void onManifest(PartitionManifest manifest) {
        boolean isVoid = manifest.isVoid(tier.turnOffEpoch());
        uploadedEndOffset = isVoid ? Long.MAX_VALUE : manifest.segments().endOffset();
        if (prefersLeader() || isVoid || manifest.leaderEpoch() != leaderEpoch) {
            // Until the leader has claimed it, the manifest may describe another history than its log.
            endWithoutStore();
            return;
        }
        RemoteSegments uploaded = manifest.segments();
        // A segment that was cut, or is of another topic, has no state for its end.
        Deque<RemoteSegment> candidates = new ArrayDeque<>(uploaded.between(minOffset - 1, Long.MAX_VALUE));
        candidates.removeIf(segment -> segment.isRestored() || segment.isCut());
        // The store lacks the records after the manifest's end, so the follower must not skip them.
        fallbackOffset = Math.min(minOffset, uploaded.endOffset());
        tryNext(candidates, uploaded.epochOf(minOffset - 1));
    }

    private void tryNext(Deque<RemoteSegment> candidates, int epochBefore) {
        RemoteSegment segment = tier.context.settings.skipsAllUploaded() ? candidates.pollLast() : candidates.poll();
        if (segment == null) {
            succeed(ofLeader != null ? ofLeader : ProducerSnapshot.of(fallbackOffset, List.of()), epochBefore);
            return;
        }
        tier.objects.readIndex(segment, steps.then(index -> {
            ProducerSnapshot producers = new ProducerSnapshot(segment.endOffset(), index.producers().toByteArray());
            if (producers.isValid()) {
                succeed(producers, epochBefore);
            } else {
                tryNext(candidates, epochBefore);
            }
        }, error -> {
            boolean isLost = error.kind() == StoreError.Kind.DAMAGED || error.kind() == StoreError.Kind.NOT_FOUND;
            if (isLost && (!candidates.isEmpty() || tier.restartReads.confirms(error))) {
                steps.logFailure(error);
                tryNext(candidates, epochBefore);
            } else {
                fail(error);
            }
        }));
    }

    private void succeed(ProducerSnapshot producers, int epochBefore) {
        tier.restartReads.clear();
        if (tier.local.isUsable()) {
            tier.setReliesOnStore(true);
        }
        boolean isOnlyCopy = hasRecords() && uploadedEndOffset < Math.min(tier.log.logEndOffset(), producers.offset());
        done.accept(new RemoteLog.RestartPoint(producers, epochBefore, isOnlyCopy));
    }

    private void fail(StoreError error) {
        tier.count(TierMeter.RESTART_ERRORS, 1);
        steps.logFailure(error);
        endWithoutStore();
    }

    private void endWithoutStore() {
        if (ofLeader == null) {
            done.accept(null);
        } else {
            succeed(ofLeader, -1);
        }
    }
}
