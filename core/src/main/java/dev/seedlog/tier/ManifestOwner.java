package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BadObjectException;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.bucket.TopicDescription;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader's hold on the manifest of its partition, for one leader epoch. It reads the manifest, fits it to the local
 * log, and claims it by writing its epoch. Each later change is a compare-and-swap, one at a time.
 *
 * <p>A put that has timed out may take effect at any later time, until another one succeeds. So a put is repeated until
 * the version has changed, and a segment stays {@linkplain #mayList pending} until then.
 */
final class ManifestOwner {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestOwner.class);

    /** The relation of this leader to the stored manifest. */
    private enum State {
        /** No request is under way, and the manifest is unread or not needed. */
        UNCLAIMED,
        /** The manifest is being read, fitted to the log, and written with this leader's epoch. */
        CLAIMING,
        /** This leader has written it last, and no request is under way. */
        CLAIMED,
        /** It is claimed, and is being read again, or waits for the check of the store. */
        CHECKING,
        /** It is claimed, and a put may have replaced it. */
        UPDATING
    }

    private final PartitionTier tier;
    private final int leaderEpoch;
    private final boolean isDisabled;
    private final Runnable onChanged;
    private final TaskSteps steps;
    private final Probes probes;
    private final DamagedReads damagedReads = new DamagedReads();
    /** The stored manifest after it was fitted to the log; null until then, and while a later leader has it. */
    private @Nullable PartitionManifest current;
    private PutCondition unchanged = PutCondition.IF_ABSENT;
    private State state = State.UNCLAIMED;
    private long writes;
    private @Nullable RemoteSegments pending;
    private long wantedStartOffset;
    private String wantedStartReason = "";

    /**
     * Reads nothing yet.
     *
     * @param isDisabled whether tiered storage is being turned off, so that the manifest must list nothing
     * @param onChanged called when the segments, the claim or the pending segment may have changed
     */
    ManifestOwner(PartitionTier tier, int leaderEpoch, boolean isDisabled, Runnable onChanged) {
        this.tier = tier;
        this.leaderEpoch = leaderEpoch;
        this.isDisabled = isDisabled;
        this.onChanged = onChanged;
        this.steps = new TaskSteps(tier.context, "update a manifest");
        this.probes = tier.context.env.probes();
    }

    /** The manifest for reads; null if it is not known. */
    @Nullable PartitionManifest current() {
        return current;
    }

    /** The manifest if this leader has written it last, as far as it knows. Only that allows changes of objects. */
    @Nullable PartitionManifest claimed() {
        return isClaimed() ? current : null;
    }

    private boolean isClaimed() {
        return state != State.UNCLAIMED && state != State.CLAIMING;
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

    /** Advances the start of the partition to an offset that is committed. */
    void advanceStart(long offset, String reason) {
        if (offset > wantedStartOffset) {
            wantedStartOffset = offset;
            wantedStartReason = reason;
            update();
        }
    }

    void stop() {
        steps.stop();
    }

    /** Reads the manifest, unless a request is under way. Something else may have changed or damaged it. */
    void load() {
        if (state == State.UNCLAIMED || state == State.CLAIMED) {
            state = isClaimed() ? State.CHECKING : State.CLAIMING;
            read();
        }
    }

    private void read() {
        tier.objects.readUnchecked(BucketLayout.MANIFEST, steps.then(this::onRead, error -> {
            if (error.kind() != StoreError.Kind.NOT_FOUND) {
                steps.retry(error, this::read);
            } else if (isDisabled) {
                steps.succeeded();
                state = State.UNCLAIMED;
            } else {
                rebuild(null, PutCondition.IF_ABSENT, url() + " is missing");
            }
        }));
    }

    private void onRead(ObjectContent content) {
        PutCondition condition = PutCondition.ifVersion(content.version());
        PartitionManifest stored;
        try {
            stored = tier.objects.decodeManifest(content.bytes());
        } catch (BadObjectException e) {
            StoreError error = e.at(url(), content.bytes());
            if (damagedReads.confirms(error)) {
                rebuild(null, condition, error.toString());
            } else {
                steps.retry(error, this::read);
            }
            return;
        }
        damagedReads.clear();
        boolean reachesLog = isDisabled || stored.segments().endOffset() >= tier.log.logStartOffset();
        if (stored.leaderEpoch() > leaderEpoch) {
            onFenced(stored.leaderEpoch());
        } else if (isClaimed() && condition.equals(unchanged) && reachesLog) {
            idle();
        } else if (isDisabled || stored.isDisabled()) {
            adopt(RemoteSegments.emptyAt(tier.log.logStartOffset()), stored.sequence(), 0, condition);
        } else {
            fit(stored, condition);
        }
    }

    private void onFenced(int laterEpoch) {
        probes.hit("tier.manifest.fenced");
        state = State.CLAIMING;
        current = null;
        onChanged.run();
        // Usually the metadata ends this leadership before the next attempt.
        readAgain(new StoreError(StoreError.Kind.CONDITION_FAILED, url(), "it has leader epoch " + laterEpoch
                + ", and this broker leads in epoch " + leaderEpoch));
    }

    /** Retries after an error that is normal for a moment, so it is only logged if it lasts. */
    private void readAgain(StoreError error) {
        if (steps.isFailing()) {
            steps.logFailure(error);
        }
        steps.retry(this::read);
    }

    private void fit(PartitionManifest stored, PutCondition condition) {
        long agreedEnd = Lineage.agreedEnd(tier.log, stored);
        RemoteSegments listed = stored.segments();
        if (agreedEnd < listed.endOffset() && !listed.all().isEmpty()) {
            probes.hit("tier.manifest.cut");
            probes.report(LOG, new TierEvent.CutManifest(tier.log.partition(),
                    Math.max(agreedEnd, listed.startOffset()), listed.endOffset() - 1, tier.objects.url()));
        }
        RemoteSegments agreed = listed.cutAt(agreedEnd).startingAt(tier.minStartOffset());
        if (agreed.endOffset() < tier.log.logStartOffset()) {
            rebuild(stored.with(agreed), condition, url() + " ends at offset " + agreed.endOffset()
                    + ", before the local log");
        } else {
            adopt(agreed, stored.sequence(), stored.setAsideBelow(), condition);
        }
    }

    /** Replaces a manifest that cannot be used. {@code stored} has what can still be believed of it. */
    private void rebuild(@Nullable PartitionManifest stored, PutCondition condition, String reason) {
        state = State.CLAIMING;
        damagedReads.clear();
        // A lost sequence must not repeat, or a late put could meet its version again.
        long sequence = stored != null ? stored.sequence() : tier.context.random.nextLong() >>> Short.SIZE;
        if (isDisabled) {
            adopt(RemoteSegments.emptyAt(tier.log.logStartOffset()), sequence, 0, condition);
            return;
        }
        new ManifestRebuild(tier, steps, stored == null ? RemoteSegments.emptyAt(0) : stored.segments(), found -> {
            boolean isEmpty = stored == null && found.maxLeaderEpoch() < 0 && !found.isRestored();
            if (found.maxLeaderEpoch() > leaderEpoch) {
                onFenced(found.maxLeaderEpoch());
            } else if (isEmpty && condition.equals(PutCondition.IF_ABSENT) && tier.expectsObjects()) {
                // A damaged manifest shows that the location is right. All its segments may have expired.
                steps.retry(new StoreError(StoreError.Kind.NOT_FOUND, url(), "it is lost with all segments, although"
                        + " this broker has deleted uploaded records; check seedlog.remote.storage.url. If the objects"
                        + " are lost for good, turn tiered storage off for the topic, which gives up their records"),
                        this::read);
            } else if (isEmpty && tier.isRestored()) {
                // The restore writes this object after it has created the topic.
                readAgain(new StoreError(StoreError.Kind.NOT_FOUND, tier.objects.url() + "/" + BucketLayout.RESTORED,
                        "the topic waits for it; run seedlog tier restore again if that was interrupted"));
            } else {
                onRebuilt(found, stored, reason);
                long setAsideBelow = found.hasObjectsBelow() ? found.segments().startOffset() : 0;
                adopt(found.segments(), sequence, Math.max(setAsideBelow, stored == null ? 0 : stored.setAsideBelow()),
                        condition);
            }
        }).start();
    }

    private void onRebuilt(ManifestRebuild.Result found, @Nullable PartitionManifest stored, String reason) {
        RemoteSegments segments = found.segments();
        if (found.maxLeaderEpoch() >= 0) {
            probes.hit("tier.manifest.rebuilt");
            probes.report(LOG, new TierEvent.RebuiltManifest(tier.log.partition(), reason,
                    segments.startOffset(), segments.endOffset()));
        }
        if (found.hasObjectsBelow() && (stored == null || stored.setAsideBelow() < segments.startOffset())) {
            probes.hit("tier.objects.set-aside");
            probes.report(LOG,
                    new TierEvent.SetAsideObjects(tier.log.partition(), segments.startOffset(), tier.objects.url()));
        }
    }

    private void adopt(RemoteSegments segments, long sequence, long setAsideBelow, PutCondition condition) {
        current = new PartitionManifest(tier.describeTopic(), tier.log.partition().partition(), leaderEpoch, sequence,
                isDisabled, setAsideBelow, segments);
        unchanged = condition;
        state = State.CLAIMING;
        onChanged.run();
        write();
    }

    private void idle() {
        steps.succeeded();
        state = State.CLAIMED;
        update();
    }

    /** Writes the manifest if it should differ from the stored one, and no request is under way. */
    void update() {
        if (state == State.CLAIMED) {
            state = State.CHECKING;
            write();
        }
    }

    private void write() {
        PartitionManifest before = requireNonNull(current);
        RemoteSegments published = pending;
        RemoteSegments segments = before.segments().startingAt(wantedStartOffset);
        if (published != null) {
            segments = segments.with(published.all().get(0), published.epochs());
        }
        TopicDescription topic = tier.describeTopic();
        if (state == State.CHECKING && segments == before.segments() && topic.equals(before.topic())) {
            state = State.CLAIMED;
            if (published != null) {
                pending = null;
                onChanged.run();
            }
        } else if (!tier.context.check.isPassed()) {
            steps.retry(this::write);
        } else {
            put(new PartitionManifest(topic, before.partition(), leaderEpoch, before.sequence() + 1, isDisabled,
                    before.setAsideBelow(), segments), published);
        }
    }

    private void put(PartitionManifest next, @Nullable RemoteSegments published) {
        state = isClaimed() ? State.UPDATING : State.CLAIMING;
        tier.objects.store().put(tier.objects.key(BucketLayout.MANIFEST), BufferSlice.of(next.encode()), unchanged,
                steps.then(version -> onWritten(next, published, version), error -> {
                    if (error.kind() == StoreError.Kind.CONDITION_FAILED) {
                        probes.hit("tier.manifest.conflict");
                        state = State.CLAIMING;
                        steps.retry(this::read);
                    } else {
                        steps.retry(error, this::write);
                    }
                }));
    }

    private void onWritten(PartitionManifest written, @Nullable RemoteSegments published, String version) {
        RemoteSegments before = requireNonNull(current).segments();
        RemoteSegments after = written.segments();
        TopicPartition partition = tier.log.partition();
        if (writes++ == 0 && !isDisabled) {
            probes.hit("tier.manifest.claimed");
            probes.report(LOG,
                    new TierEvent.ClaimedManifest(partition, leaderEpoch, before.startOffset(), before.endOffset()));
        }
        if (after.startOffset() > before.startOffset()) {
            probes.hit("tier.start.advanced");
            probes.report(LOG, new TierEvent.AdvancedStart(partition, before.startOffset(),
                    after.startOffset() - 1, wantedStartReason));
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
        current = written;
        unchanged = PutCondition.ifVersion(version);
        state = State.CHECKING;
        onChanged.run();
        idle();
    }

    private String url() {
        return tier.objects.url() + "/" + BucketLayout.MANIFEST;
    }
}
