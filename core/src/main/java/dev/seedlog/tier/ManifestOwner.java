package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader's hold on the manifest of its partition, for one leader epoch. It reads the manifest, fits it to the local
 * log, and claims it by writing its epoch. Each later change is a compare-and-swap, one at a time.
 *
 * <p>A put that has timed out may take effect at any later time, until another one succeeds. So a put is repeated until
 * the version has changed, and a segment stays {@linkplain #mayList pending} until then.
 *
 * <p>Records that the leader cannot find are not deleted records. Suppose that a restored store has the offsets 0 to
 * 49, and the local log begins at 60. A start of 60 would close the gap, and order the deletion of 50 good records. So
 * the leader claims nothing, serves both sides, and waits for the objects or for a deletion that passes the gap.
 *
 * <p>Invariants: a written manifest has no gap, and only {@link #deleteBelow} gives it a new deletion.
 */
final class ManifestOwner {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestOwner.class);

    /** The relation of this leader to the stored manifest. */
    private enum State {
        /** The manifest is being read, fitted to the log, and written with this leader's epoch. */
        CLAIMING,
        /** The uploads do not meet the local log. No request is under way, and {@link #reload} looks again. */
        GAP,
        /** This leader has written the manifest last, and no request is under way. */
        CLAIMED,
        /** The manifest is claimed, and is being read again or replaced. */
        UPDATING
    }

    /** An order of retention or of DeleteRecords. */
    private record Deletion(long belowOffset, String reason) {
    }

    private final PartitionTier tier;
    private final int leaderEpoch;
    private final Runnable onChanged;
    private final TaskSteps steps;
    private final Probes probes;
    /** The indexes that were read since the last claim. A leader with a gap searches again and again. */
    private final Map<SegmentName, RemoteSegments> described = new TreeMap<>();
    private State state = State.CLAIMING;
    /** The stored manifest after it was fitted to the log; null until then, and while a later leader has it. */
    private @Nullable PartitionManifest current;
    private PutCondition unchanged = PutCondition.IF_ABSENT;
    /** The {@linkplain StoreCheck#generation generation} of the store when the last read began. */
    private int readGeneration;
    private @Nullable RemoteSegments pending;
    private Deletion deletion = new Deletion(0, "");

    /**
     * Reads nothing before {@link #start}.
     *
     * @param onChanged called when the segments, the claim or the pending segment may have changed
     */
    ManifestOwner(PartitionTier tier, int leaderEpoch, Runnable onChanged) {
        this.tier = tier;
        this.leaderEpoch = leaderEpoch;
        this.onChanged = onChanged;
        this.steps = new TaskSteps(tier.context, "update a manifest");
        this.probes = tier.context.env.probes();
    }

    /** The manifest for reads, which may have gaps; null if it is not known. */
    @Nullable PartitionManifest current() {
        return current;
    }

    /** The manifest if this leader has written it last, in the cluster's store. Only that allows changes of objects. */
    @Nullable PartitionManifest claimed() {
        return (state == State.CLAIMED || state == State.UPDATING) && tier.context.check.isPassed() ? current : null;
    }

    /** The manifest to which retention applies: the claimed one, or one with a gap, which retention may pass. */
    @Nullable PartitionManifest settled() {
        return state == State.GAP ? current : claimed();
    }

    /** Whether a put of this leader lists the segment, or may still do so. */
    boolean mayList(SegmentName name) {
        return current != null && current.segments().lists(name) || pending != null && pending.lists(name);
    }

    boolean isPublishing() {
        return pending != null;
    }

    boolean isFailing() {
        return steps.isFailing();
    }

    /** Lists an uploaded segment, unless the manifest has changed so that it no longer fits. */
    void publish(RemoteSegments uploaded) {
        pending = uploaded;
        update();
    }

    /** Records the deletion of all records below a committed offset. */
    void deleteBelow(long offset, String reason) {
        if (offset > deletion.belowOffset) {
            deletion = new Deletion(offset, reason);
            if (state == State.GAP) {
                reload();
            } else {
                update();
            }
        }
    }

    void start() {
        read();
    }

    void stop() {
        steps.stop();
    }

    /** Reads the manifest, unless a request is under way. Something else may have changed or damaged it. */
    void reload() {
        if (state == State.CLAIMED || state == State.GAP) {
            state = state == State.CLAIMED ? State.UPDATING : State.CLAIMING;
            read();
        }
    }

    /** Lists the objects that have returned to the store, unless a request is under way. */
    void takeBack() {
        if (state == State.CLAIMED) {
            state = State.CLAIMING;
            rebuild(new StoredManifest(current, unchanged), current);
        }
    }

    private void read() {
        readGeneration = tier.context.check.generation();
        StoredManifest.read(tier.objects, steps, this::onRead);
    }

    private void onRead(StoredManifest stored) {
        // Bit rot leaves the version as it is.
        boolean isUnchanged = stored.decoded() != null && stored.unchanged().equals(unchanged);
        if (state == State.UPDATING && isUnchanged && !hasGap(requireNonNull(current))) {
            onIdle();
            return;
        }
        state = State.CLAIMING;
        PartitionManifest valid = stored.valid(tier.turnOffEpoch());
        PartitionManifest agreed = valid == null ? null
                : valid.with(valid.segments().cutAt(Lineage.agreedEnd(tier.log, valid)))
                        .deleteBelow(tier.deletedBelow());
        if (stored.leaderEpoch() > leaderEpoch) {
            onFenced(stored.leaderEpoch());
        } else if (agreed == null || hasGap(agreed)) {
            rebuild(stored, agreed);
        } else {
            serve(agreed);
            confirmRead(isPassed -> claim(stored, isPassed));
        }
    }

    /** Checks the store after a read, and reads again if a wrong one may have responded. */
    private void confirmRead(Consumer<Boolean> onResult) {
        tier.context.check.confirm(steps, isPassed -> {
            if (readGeneration == tier.context.check.generation()) {
                onResult.accept(isPassed);
            } else {
                read();
            }
        });
    }

    private boolean hasGap(PartitionManifest manifest) {
        return !manifest.segments().gapsBelow(tier.log.logStartOffset()).isEmpty();
    }

    private void onFenced(int laterEpoch) {
        probes.hit("tier.manifest.fenced");
        serve(null);
        // Usually the metadata ends this leadership before the next attempt.
        steps.retryQuietly(tier.laterLeader(laterEpoch, leaderEpoch), this::read);
    }

    /** Replaces a manifest that cannot be used. {@code agreed} has what can still be believed of it. */
    private void rebuild(StoredManifest stored, @Nullable PartitionManifest agreed) {
        new SegmentSearch(tier, steps, agreed, described, found -> {
            if (found.maxLeaderEpoch() > leaderEpoch) {
                onFenced(found.maxLeaderEpoch());
            } else if (agreed == null && found.isEmpty() && tier.restoredOffset() > 0) {
                // The restore writes this object after it has created the topic.
                steps.retryQuietly(new StoreError(StoreError.Kind.NOT_FOUND,
                        tier.objects.url() + "/" + BucketLayout.RESTORED,
                        "the topic waits for it; run seedlog tier restore again if that was interrupted"), this::read);
            } else {
                confirmRead(isPassed -> {
                    serve(new ManifestRebuild(tier, stored, agreed, found).toManifest(isPassed));
                    claim(stored, isPassed);
                });
            }
        }).start();
    }

    private void serve(@Nullable PartitionManifest manifest) {
        current = manifest;
        onChanged.run();
    }

    /** Only a check of the store that began after the read shows that the manifest is that of this cluster. */
    private void claim(StoredManifest stored, boolean isStoreChecked) {
        PartitionManifest fitted = requireNonNull(current);
        if (!isStoreChecked) {
            steps.retry(this::read);
        } else if (hasGap(fitted.deleteBelow(deletion.belowOffset))) {
            steps.succeeded();
            state = State.GAP;
            tier.onGap();
        } else {
            reportCut(stored.valid(tier.turnOffEpoch()));
            unchanged = stored.unchanged();
            write();
        }
    }

    private void reportCut(@Nullable PartitionManifest stored) {
        if (stored != null && !stored.segments().all().isEmpty()) {
            long agreedEnd = Math.max(Lineage.agreedEnd(tier.log, stored), stored.segments().startOffset());
            if (agreedEnd < stored.segments().endOffset()) {
                probes.hit("tier.manifest.cut");
                probes.report(LOG, new TierEvent.CutManifest(tier.log.partition(), agreedEnd,
                        stored.segments().endOffset() - 1, tier.objects.url()));
            }
        }
    }

    private void onIdle() {
        steps.succeeded();
        state = State.CLAIMED;
        update();
    }

    /** Writes the manifest if it should differ from the stored one, and no request is under way. */
    void update() {
        if (state != State.CLAIMED) {
            return;
        }
        PartitionManifest wanted = wanted();
        if (!wanted.equals(current) || !wanted.topic().equals(tier.describeTopic())) {
            state = State.UPDATING;
            write();
        } else if (pending != null) {
            pending = null;
            onChanged.run();
        }
    }

    private PartitionManifest wanted() {
        PartitionManifest kept = requireNonNull(current).deleteBelow(deletion.belowOffset);
        return pending == null ? kept : kept.with(kept.segments().with(pending.all().get(0), pending.epochs()));
    }

    private void write() {
        if (tier.context.check.isPassed()) {
            put(wanted().next(tier.describeTopic(), leaderEpoch), pending);
        } else {
            claimAgain();
        }
    }

    private void claimAgain() {
        state = State.CLAIMING;
        steps.retry(this::read);
    }

    private void put(PartitionManifest next, @Nullable RemoteSegments published) {
        TopicPartition partition = tier.log.partition();
        long orderedBelow = Math.max(requireNonNull(current).deletedBelow(), deletion.belowOffset);
        Invariant.check(next.deletedBelow() <= orderedBelow, "tier-deletion-ordered", partition,
                "the manifest deletes the records below %d, and the last order those below %d", next.deletedBelow(),
                orderedBelow);
        Invariant.check(next.segments().gapsBelow(0).isEmpty(), "tier-manifest-contiguous", partition,
                "the manifest has a gap");
        tier.objects.writeManifest(next, unchanged, steps.then(version -> onWritten(next, published, version),
                error -> {
                    if (error.kind() == StoreError.Kind.CONDITION_FAILED) {
                        probes.hit("tier.manifest.conflict");
                        claimAgain();
                    } else {
                        steps.retry(error, this::write);
                    }
                }));
    }

    private void onWritten(PartitionManifest written, @Nullable RemoteSegments published, String version) {
        RemoteSegments before = requireNonNull(current).segments();
        RemoteSegments after = written.segments();
        TopicPartition partition = tier.log.partition();
        if (state == State.CLAIMING) {
            probes.hit("tier.manifest.claimed");
            probes.report(LOG,
                    new TierEvent.ClaimedManifest(partition, leaderEpoch, before.startOffset(), before.endOffset()));
        }
        if (after.startOffset() > before.startOffset()) {
            probes.hit("tier.start.advanced");
            probes.report(LOG, new TierEvent.AdvancedStart(partition, before.startOffset(),
                    after.startOffset() - 1, deletion.reason));
        }
        if (published != null) {
            pending = null;
            RemoteSegment segment = published.all().get(0);
            if (after.lists(segment.name())) {
                probes.hit("tier.segment.uploaded");
                probes.report(LOG, new TierEvent.Uploaded(partition, segment.baseOffset(),
                        segment.endOffset() - 1, segment.sizeBytes()));
            }
        }
        described.clear();
        unchanged = PutCondition.ifVersion(version);
        state = State.UPDATING;
        serve(written);
        onIdle();
    }
}
