package dev.seedlog.tier.manifest;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Invariant;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.identity.ObjectStoreCheck;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a partition's manifest, the object that lists its remote segments, on behalf of the partition leader. An
 * instance lasts for one leader epoch.
 *
 * <p>A former leader may still be writing to the object store. To fence it, the new leader reads the manifest,
 * reconciles it with the local log, and <em>claims</em> it by writing it back with the new leader epoch. Every write is
 * a compare-and-swap, and writes are issued one at a time.
 *
 * <p>A write that timed out can still take effect at any time until another write succeeds. The write is therefore
 * retried until the manifest's version has changed. Until then, a segment that is being added remains
 * {@linkplain #mayList pending}, which protects it from deletion.
 *
 * <p>Records that the leader cannot find must not be treated as deleted. Suppose that an object store restored from a
 * backup holds offsets 0 to 49, and the local log starts at offset 60. Advancing the log start offset to 60 would close
 * the gap, but would also delete 50 good records. Instead, the leader leaves the manifest unclaimed and serves reads on
 * both sides of the gap. It waits until the missing objects are restored, or until retention or DeleteRecords advances
 * the log start offset past the gap. Only if the local log knows that it has lost the records itself does the leader
 * close the gap with a {@link GapUpload}.
 *
 * <p>Invariants: a manifest with a gap is never written, and only {@link #deleteBelow} can mark additional records as
 * deleted.
 */
public final class ManifestOwner {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestOwner.class);

    /** The state of this leader's claim on the stored manifest. */
    private enum State {
        /** The manifest is being read, reconciled with the local log, and written with this leader's epoch. */
        CLAIMING,
        /** Some offsets are missing from both tiers. No request is in flight; {@link #reload} searches again. */
        GAP,
        /** This leader was the last to write the manifest, and no request is in flight. */
        CLAIMED,
        /** The manifest is claimed, and is being read again or replaced. */
        UPDATING
    }

    /** A request from retention or DeleteRecords to delete all records below an offset. */
    private record Deletion(long belowOffset, String reason) {
    }

    private final TierContext context;
    private final PartitionStores stores;
    private final StartOffsets startOffsets;
    private final PartitionLog log;
    private final PartitionObjects objects;
    private final int leaderEpoch;
    private final Runnable onChanged;
    private final TaskSteps steps;
    private final Probes probes;
    /** Caches the segment indexes read since the last claim, because a leader with a gap searches repeatedly. */
    private final Map<SegmentName, RemoteSegments> described = new TreeMap<>();
    private State state = State.CLAIMING;
    /**
     * The stored manifest, reconciled with the local log. Null until the manifest is loaded, and while a leader with a
     * higher epoch owns it.
     */
    private @Nullable PartitionManifest current;

    /** The condition for the next write: the manifest must still be as this leader last read or wrote it. */
    private PutCondition unchanged = PutCondition.IF_ABSENT;

    /** The value of {@link ObjectStoreCheck#generation} when the last manifest read started. */
    private int readGeneration;

    /** The uploaded segment that is waiting to be added to the manifest, or null. */
    private @Nullable RemoteSegments pending;

    /** The end offset of the last {@link GapUpload}, which is not repeated even if the gap remains; or -1. */
    private long uploadedGapEnd = -1;

    /** The deletion request with the highest offset in this leader epoch. */
    private Deletion deletion = new Deletion(0, "");

    /**
     * Creates the owner. The manifest is not read until {@link #start} is called.
     *
     * @param onChanged called when the segment list, the claim or the pending segment may have changed
     */
    public ManifestOwner(TierContext context, PartitionStores stores, StartOffsets startOffsets, int leaderEpoch,
            Runnable onChanged) {
        this.context = context;
        this.stores = stores;
        this.startOffsets = startOffsets;
        this.log = stores.log;
        this.objects = stores.objects;
        this.leaderEpoch = leaderEpoch;
        this.onChanged = onChanged;
        this.steps = new TaskSteps(context, "update a manifest");
        this.probes = context.env.probes();
    }

    /** Returns the manifest used to serve reads, which may have gaps, or null if it is not loaded. */
    public @Nullable PartitionManifest current() {
        return current;
    }

    /**
     * Returns the manifest if this leader was the last to write it and the {@link ObjectStoreCheck} has passed, or null
     * otherwise. The leader may upload or delete segments only while the result is not null.
     */
    public @Nullable PartitionManifest claimed() {
        boolean isLastWriter = state == State.CLAIMED || state == State.UPDATING;
        return isLastWriter && stores.check.isPassed() ? current : null;
    }

    /** Returns the segments of the {@link #claimed} manifest, or null. */
    public @Nullable RemoteSegments claimedSegments() {
        PartitionManifest claimed = claimed();
        return claimed == null ? null : claimed.segments();
    }

    /**
     * Returns the manifest to apply retention to, or null. Unlike {@link #claimed}, this also returns a manifest with a
     * gap, so that retention can advance past the gap.
     */
    public @Nullable PartitionManifest settled() {
        return state == State.GAP ? current : claimed();
    }

    /** Returns whether the manifest lists the segment, or a pending write by this leader may still add it. */
    public boolean mayList(SegmentName name) {
        boolean isListed = current != null && current.segments().lists(name);
        return isListed || (pending != null && pending.lists(name));
    }

    public boolean isPublishing() {
        return pending != null;
    }

    public boolean isFailing() {
        return steps.isFailing();
    }

    /** Adds an uploaded segment to the manifest, unless the manifest has changed and the segment no longer fits. */
    public void publish(RemoteSegments uploaded) {
        assert pending == null : "the previous segment would lose its protection from deletion";
        assert uploaded.all().size() == 1 : "segments are published one at a time";
        pending = uploaded;
        update();
    }

    /** Records in the manifest that all records below {@code offset} are deleted. These records must be committed. */
    public void deleteBelow(long offset, String reason) {
        if (offset > deletion.belowOffset) {
            deletion = new Deletion(offset, reason);
            if (state == State.GAP) {
                reload();
            } else {
                update();
            }
        }
    }

    public void start() {
        read();
    }

    /** Returns the offset ranges that this leader can find in neither local nor remote storage. */
    public List<RemoteSegments.Gap> gaps() {
        PartitionManifest manifest = current();
        return manifest == null ? List.of() : manifest.segments().gapsBelow(log.logStartOffset());
    }

    /** Reports that the partition has {@link #gaps} even though the object store is confirmed to be the cluster's. */
    private void onGap() {
        context.env.probes().hit("tier.manifest.gap");
        context.logFailure("serve all records of " + log.partition(),
                new StoreError(StoreError.Kind.NOT_FOUND, objects.url(), describeGaps()));
    }

    /** Describes the {@link #gaps}, of which there must be at least one, and the remedy. */
    public String describeGaps() {
        List<RemoteSegments.Gap> gaps = gaps();
        return "the offsets " + gaps.get(0).fromOffset() + " to " + (gaps.get(0).toOffset() - 1)
                + (gaps.size() > 1 ? " and later ones" : "") + " are in neither tier, so uploads are paused; copy their"
                + " objects back, or delete all records up to the end of the gap with seedlog topic trim "
                + log.partition().topic() + " -p " + log.partition().partition() + " --before "
                + gaps.getLast().toOffset();
    }

    public void stop() {
        steps.stop();
    }

    /** Reads the manifest again to detect external changes or corruption, unless a request is in flight. */
    public void reload() {
        if (state == State.CLAIMED || state == State.GAP) {
            state = state == State.CLAIMED ? State.UPDATING : State.CLAIMING;
            read();
        }
    }

    /** Adds segments that have reappeared in the object store to the manifest, unless a request is in flight. */
    public void addReturnedSegments() {
        if (state == State.CLAIMED) {
            state = State.CLAIMING;
            rebuild(new StoredManifest(current, unchanged), current);
        }
    }

    private void read() {
        assert state == State.CLAIMING || state == State.UPDATING : "a manifest is read in state " + state;
        readGeneration = stores.check.generation();
        StoredManifest.read(objects, steps, this::onRead);
    }

    private void onRead(StoredManifest stored) {
        // Bit rot does not change the object's version, so also require that the manifest could be decoded.
        boolean isUnchanged = stored.decoded() != null && stored.unchanged().equals(unchanged);
        if (state == State.UPDATING && isUnchanged && !hasGap(requireNonNull(current))) {
            onIdle();
            return;
        }
        state = State.CLAIMING;
        PartitionManifest valid = stored.valid(stores.turnOffEpoch());
        PartitionManifest agreed = valid == null ? null : agreedPart(valid);
        if (stored.leaderEpoch() > leaderEpoch) {
            onFenced(stored.leaderEpoch());
        } else if (agreed == null || hasGap(agreed)) {
            rebuild(stored, agreed);
        } else {
            serve(agreed);
            confirmRead(isPassed -> claim(stored, isPassed));
        }
    }

    /**
     * Returns the part of a stored manifest that matches this leader's log, without the records that it has deleted.
     */
    private PartitionManifest agreedPart(PartitionManifest stored) {
        long agreedEnd = Lineage.agreedEnd(log, log.leaderEpochs(), stored);
        return stored.with(stored.segments().cutAt(agreedEnd)).deleteBelow(startOffsets.deletedBelow());
    }

    /** Checks the object store's identity after a read, and reads again if the wrong store may have responded. */
    private void confirmRead(Consumer<Boolean> onResult) {
        stores.check.confirm(steps, isPassed -> {
            if (readGeneration == stores.check.generation()) {
                onResult.accept(isPassed);
            } else {
                read();
            }
        });
    }

    private boolean hasGap(PartitionManifest manifest) {
        return !manifest.segments().gapsBelow(log.logStartOffset()).isEmpty();
    }

    private void onFenced(int laterEpoch) {
        probes.hit("tier.manifest.fenced");
        serve(null);
        // A metadata update usually ends this broker's leadership before the next attempt.
        steps.retryQuietly(stores.laterLeader(laterEpoch, leaderEpoch), this::read);
    }

    /** Rebuilds an unusable manifest. {@code agreed} is the part of the stored manifest that can still be trusted. */
    private void rebuild(StoredManifest stored, @Nullable PartitionManifest agreed) {
        new SegmentSearch(stores, steps, agreed, described, found -> onSearched(stored, agreed, found)).start();
    }

    private void onSearched(StoredManifest stored, @Nullable PartitionManifest agreed, SegmentSearch.Result found) {
        if (found.maxLeaderEpoch() > leaderEpoch) {
            onFenced(found.maxLeaderEpoch());
        } else if (agreed == null && found.isEmpty() && stores.restoredOffset() > 0) {
            awaitRestore();
        } else {
            ManifestRebuild rebuild = new ManifestRebuild(context, stores, startOffsets, stored, agreed, found);
            confirmRead(isPassed -> claimRebuilt(rebuild, isPassed));
        }
    }

    /** Waits for the first manifest of a restored topic, which the restore tool writes after creating the topic. */
    private void awaitRestore() {
        String problem = "the topic is waiting for this object; run seedlog tier restore again if the restore was"
                + " interrupted";
        steps.retryQuietly(
                new StoreError(StoreError.Kind.NOT_FOUND, objects.url() + "/" + BucketLayout.RESTORED, problem),
                this::read);
    }

    private void claimRebuilt(ManifestRebuild rebuild, boolean isStoreChecked) {
        serve(rebuild.toManifest(isStoreChecked));
        claim(rebuild.stored(), isStoreChecked);
    }

    private void serve(@Nullable PartitionManifest manifest) {
        current = manifest;
        onChanged.run();
    }

    /**
     * Claims the manifest if it has no gap. This requires an object store check that started after the manifest was
     * read, because only such a check proves that the manifest belongs to this cluster.
     */
    private void claim(StoredManifest stored, boolean isStoreChecked) {
        PartitionManifest fitted = requireNonNull(current);
        if (!isStoreChecked) {
            steps.retry(this::read);
        } else if (!hasGap(fitted.deleteBelow(deletion.belowOffset))) {
            reportCut(stored.valid(stores.turnOffEpoch()));
            unchanged = stored.unchanged();
            write();
        } else if (stores.isLostLocally(fitted.segments().endOffset()) && uploadedGapEnd != log.logStartOffset()) {
            uploadGap(fitted.segments());
        } else {
            steps.succeeded();
            state = State.GAP;
            onGap();
        }
    }

    /** Uploads an empty segment for the offsets after the manifest's end, and then searches for segments again. */
    private void uploadGap(RemoteSegments uploaded) {
        long endOffset = log.logStartOffset();
        try {
            new GapUpload(stores, uploaded, leaderEpoch).start(steps, () -> {
                probes.hit("tier.manifest.gap-uploaded");
                LOG.warn("Partition {}: offsets {} to {} were lost before they were uploaded; uploads continue after"
                        + " them", log.partition(), uploaded.endOffset(), endOffset - 1);
                uploadedGapEnd = endOffset;
                read();
            }, this::onGapUploadFailed);
        } catch (CorruptFileException e) {
            onGapUploadFailed(new StoreError(StoreError.Kind.REJECTED, objects.url(), String.valueOf(e.getMessage())));
        }
    }

    /** Retention continues until the next {@link #reload} tries again, because it may have to free space. */
    private void onGapUploadFailed(StoreError error) {
        steps.logFailure(error);
        state = State.GAP;
    }

    private void reportCut(@Nullable PartitionManifest stored) {
        if (stored != null && !stored.segments().all().isEmpty()) {
            long agreedEnd = Math.max(Lineage.agreedEnd(log, TieredLog.of(log).epochs(), stored),
                    stored.segments().startOffset());
            if (agreedEnd < stored.segments().endOffset()) {
                probes.hit("tier.manifest.cut");
                probes.report(LOG, new TierEvent.CutManifest(log.partition(), agreedEnd,
                        stored.segments().endOffset() - 1, objects.url()));
            }
        }
    }

    private void onIdle() {
        steps.succeeded();
        state = State.CLAIMED;
        update();
    }

    /** Writes the manifest if there are unwritten changes and no request is in flight. */
    public void update() {
        if (state != State.CLAIMED) {
            return;
        }
        PartitionManifest wanted = wanted();
        if (!wanted.equals(current) || !wanted.topic().equals(stores.describeTopic())) {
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
        assert state == State.CLAIMING || state == State.UPDATING : "a manifest is written in state " + state;
        if (stores.check.isPassed()) {
            put(wanted().next(stores.describeTopic(), leaderEpoch), pending);
        } else {
            claimAgain();
        }
    }

    private void claimAgain() {
        state = State.CLAIMING;
        steps.retry(this::read);
    }

    private void put(PartitionManifest next, @Nullable RemoteSegments published) {
        TopicPartition partition = log.partition();
        long orderedBelow = Math.max(requireNonNull(current).deletedBelow(), deletion.belowOffset);
        // A start offset that the leader merely assumed must not cause objects to be deleted.
        Invariant.check(next.deletedBelow() <= orderedBelow, "tier-deletion-ordered", partition,
                "the manifest deletes the records below %d, but deletion was only requested below %d",
                next.deletedBelow(), orderedBelow);
        // Replicas delete their local records below the manifest's end offset.
        Invariant.check(next.segments().gapsBelow(0).isEmpty(), "tier-manifest-contiguous", partition,
                "the manifest has a gap");
        objects.writeManifest(next, unchanged,
                steps.then(version -> onWritten(next, published, version), this::onWriteFailed));
    }

    private void onWriteFailed(StoreError error) {
        if (error.kind() == StoreError.Kind.CONDITION_FAILED) {
            probes.hit("tier.manifest.conflict");
            claimAgain();
        } else {
            steps.retry(error, this::write);
        }
    }

    private void onWritten(PartitionManifest written, @Nullable RemoteSegments published, String version) {
        RemoteSegments before = requireNonNull(current).segments();
        RemoteSegments after = written.segments();
        TopicPartition partition = log.partition();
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
