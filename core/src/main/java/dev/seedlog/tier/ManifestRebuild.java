package dev.seedlog.tier;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds a partition's segments by listing its objects and reading their indexes. A leader does so if the manifest is
 * missing or damaged, or ends before its local log. For a new partition that is one request.
 */
final class ManifestRebuild {
    private final PartitionTier tier;
    private final TaskSteps steps;
    private final DamagedReads damagedReads = new DamagedReads();
    private final SegmentChain chain = new SegmentChain();
    private final Deque<SegmentName> unread = new ArrayDeque<>();
    private final Consumer<Result> done;
    private long minEndOffset = Long.MAX_VALUE;
    private int maxLeaderEpoch = -1;
    private boolean isRestored;

    /**
     * The result of a rebuild.
     *
     * @param maxLeaderEpoch the latest epoch in which something was uploaded; -1 if the partition has no segments
     * @param isRestored whether the first manifest of a restored partition was found
     * @param hasObjectsBelow whether there are segments before those that were selected
     */
    record Result(RemoteSegments segments, int maxLeaderEpoch, boolean isRestored, boolean hasObjectsBelow) {
    }

    /**
     * Prepares a rebuild. It repeats failed requests until it is done, or its steps are stopped.
     *
     * @param known segments that need no index to be considered
     */
    ManifestRebuild(PartitionTier tier, TaskSteps steps, RemoteSegments known, Consumer<Result> done) {
        this.tier = tier;
        this.steps = steps;
        this.done = done;
        add(known);
    }

    private void add(RemoteSegments found) {
        chain.add(found);
        found.all().forEach(segment -> minEndOffset = Math.min(minEndOffset, segment.endOffset()));
    }

    void start() {
        tier.objects.list(0, Long.MAX_VALUE, steps.thenOrRetry(this::onListed, this::start));
    }

    private void onListed(List<ListedObject> listing) {
        Set<String> keys = new TreeSet<>();
        listing.forEach(object -> keys.add(object.key()));
        for (String key : keys) {
            SegmentName name = SegmentName.ofKey(key);
            if (name != null && key.endsWith(BucketLayout.LOG_SUFFIX)) {
                minEndOffset = Math.min(minEndOffset, name.endOffset());
                maxLeaderEpoch = Math.max(maxLeaderEpoch, name.leaderEpoch());
                if (keys.contains(tier.objects.key(name + BucketLayout.INDEX_SUFFIX))) {
                    unread.add(name);
                }
            }
        }
        isRestored = keys.contains(tier.objects.key(BucketLayout.RESTORED));
        if (isRestored) {
            readRestored();
        } else {
            readNext();
        }
    }

    private void readRestored() {
        tier.objects.readManifest(BucketLayout.RESTORED, steps.thenOrRetry(manifest -> {
            add(manifest.segments());
            readNext();
        }, this::readRestored));
    }

    private void readNext() {
        if (unread.isEmpty()) {
            RemoteSegments segments = chain.build(tier.log, tier.minStartOffset());
            done.accept(new Result(segments, maxLeaderEpoch, isRestored, minEndOffset <= segments.startOffset()));
            return;
        }
        tier.objects.describe(unread.getFirst(), steps.then(found -> {
            add(found);
            skip();
        }, error -> {
            if (error.kind() == StoreError.Kind.NOT_FOUND) {
                skip();
            } else if (damagedReads.confirms(error)) {
                steps.logFailure(error);
                skip();
            } else {
                steps.retry(error, this::readNext);
            }
        }));
    }

    private void skip() {
        unread.removeFirst();
        readNext();
    }
}
