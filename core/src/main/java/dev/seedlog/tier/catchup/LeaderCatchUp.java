package dev.seedlog.tier.catchup;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.producer.ProducerEntry;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentIndex;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.manifest.Lineage;
import dev.seedlog.tier.manifest.PartitionStores;
import dev.seedlog.tier.manifest.SegmentChain;
import dev.seedlog.tier.manifest.SegmentSearch;
import dev.seedlog.tier.manifest.StoredManifest;
import dev.seedlog.tier.task.CorruptReads;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a newly elected leader from reusing offsets that already exist in remote storage.
 *
 * <p>For example, a replica that lost its disk has log end offset 0 while the object store holds 60 records. As leader,
 * it would assign offsets 0 to 59 a second time. The replica therefore compares its local log with the remote log
 * before it starts leading. If the local log is a prefix of the remote log, the local log is emptied and restarted at
 * the remote end offset, with the producer state from the last remote segment.
 *
 * <p>A replica that is known to have lost records waits until the object store is available. A replica that has merely
 * restarted stops waiting if the first manifest read fails or takes more than a few seconds, because an object store
 * outage must not block producers.
 */
public final class LeaderCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderCatchUp.class);
    private static final long MAX_OPTIONAL_WAIT_NANOS = Nanos.ofSeconds(3);

    /** The catch-up steps, in order. Steps that are not needed are skipped. */
    private enum State {
        /** The remote end offset is not known yet. */
        SEARCHING,
        /** The local records must be quarantined, because they have no verified copy in the object store. */
        QUARANTINING,
        /** The local log must be emptied and restarted at the remote end offset. */
        RESTARTING,
        /** The producer state must be installed in the local log. */
        INSTALLING,
        /** The producer state is being flushed to disk. */
        FLUSHING,
        /** The replica may lead. */
        DONE
    }

    public final int leaderEpoch;

    private final TierContext context;
    private final PartitionStores stores;
    private final PartitionLog log;
    private final PartitionObjects objects;
    private final TaskSteps steps;
    private final boolean mayHaveLostRecords;
    private final Runnable onProgress;
    private final CorruptReads corruptReads = new CorruptReads();
    private final Map<SegmentName, RemoteSegments> described = new TreeMap<>();
    private State state = State.SEARCHING;
    private long uploadedEndOffset;
    /** The leader epoch of the record before {@link #uploadedEndOffset}, or -1. */
    private int uploadedLastEpoch;
    /** The index of the last remote segment, if the local log continues directly after that segment. */
    private @Nullable SegmentIndex last;

    /**
     * Creates the task. No request is sent until {@link #start} is called.
     *
     * @param onProgress called when {@link #advance} can take its next step
     */
    public LeaderCatchUp(TierContext context, PartitionStores stores, int leaderEpoch, boolean mayHaveLostRecords,
            Runnable onProgress) {
        this.context = context;
        this.stores = stores;
        this.log = stores.log;
        this.objects = stores.objects;
        this.leaderEpoch = leaderEpoch;
        this.mayHaveLostRecords = mayHaveLostRecords;
        this.onProgress = onProgress;
        this.steps = new TaskSteps(context, "find the remote log end offset before leading " + log.partition());
    }

    public void start() {
        if (mayHaveLostRecords) {
            search();
            return;
        }
        steps.runIn(MAX_OPTIONAL_WAIT_NANOS, () -> continueWith(State.DONE));
        objects.readManifest(BucketLayout.MANIFEST, steps.then(this::searchIfAhead, error -> continueWith(State.DONE)));
    }

    private void searchIfAhead(PartitionManifest manifest) {
        if (!manifest.isVoid(stores.turnOffEpoch()) && manifest.segments().endOffset() >= minEndToContinue()) {
            steps.cancelScheduled();
            search();
        } else {
            continueWith(State.DONE);
        }
    }

    /**
     * Returns the lowest remote end offset that requires a catch-up. Even if the local and remote logs end at the same
     * offset, the local log may be missing producer state or transaction markers.
     */
    private long minEndToContinue() {
        boolean isMissingState = log.isMissingProducerState() || !openTransactions().isEmpty();
        return Math.max(1, log.logEndOffset() + (isMissingState ? 0 : 1));
    }

    public boolean isFailing() {
        return state == State.SEARCHING && steps.isFailing();
    }

    public void stop() {
        steps.stop();
    }

    private void search() {
        int generation = stores.check.generation();
        StoredManifest.read(objects, steps, stored -> searchSegments(generation, stored.valid(stores.turnOffEpoch())));
    }

    private void searchSegments(int generation, @Nullable PartitionManifest stored) {
        new SegmentSearch(stores, steps, stored, described, found -> confirmSearch(generation, stored, found)).start();
    }

    /** Accepts the result only if the object store has all uploads, and was not replaced during the search. */
    private void confirmSearch(int generation, @Nullable PartitionManifest stored, SegmentSearch.Result found) {
        stores.check.confirm(steps, isPassed -> {
            if (generation != stores.check.generation()) {
                search();
            } else if (stores.check.hasAllUploads()) {
                onFound(stored, found);
            } else {
                steps.retryQuietly(new StoreError(StoreError.Kind.REJECTED, context.store.url(),
                        stores.check.problem()), this::search);
            }
        });
    }

    private void onFound(@Nullable PartitionManifest stored, SegmentSearch.Result found) {
        int writerEpoch = Math.max(found.maxLeaderEpoch(), stored == null ? -1 : stored.leaderEpoch());
        RemoteSegments uploaded = chooseHistory(found.chain(), stored == null ? 0 : stored.deletedBelow(), writerEpoch);
        uploadedEndOffset = uploaded.endOffset();
        uploadedLastEpoch = uploaded.epochOf(uploadedEndOffset - 1);
        if (uploadedEndOffset > log.logEndOffset() && writerEpoch >= leaderEpoch) {
            // Leading now would give new records offsets and leader epochs that uploaded records already use.
            steps.retryQuietly(stores.laterLeader(writerEpoch, leaderEpoch), this::search);
        } else if (uploadedEndOffset < minEndToContinue() || !Lineage.precedes(log, uploaded, writerEpoch)) {
            continueWith(State.DONE);
        } else if (uploadedEndOffset == log.logEndOffset() && !log.corruption().isEmpty()
                && !openTransactions().isEmpty()) {
            replaceCorruptLog(uploaded, found.listing());
        } else if (uploadedEndOffset == log.logEndOffset()) {
            readLast(uploaded, log.isMissingProducerState() ? State.INSTALLING : State.DONE);
        } else if (!mayHaveLostRecords && isOnlyInManifest(uploaded, found.listing())) {
            continueWith(State.DONE);
        } else {
            readLast(uploaded, isVerified(uploaded, found.listing()) ? State.RESTARTING : State.QUARANTINING);
        }
    }

    /** Returns the latest uploaded history, unless only an earlier history continues the local log. */
    private RemoteSegments chooseHistory(SegmentChain chain, long deletedBelow, int writerEpoch) {
        RemoteSegments latest = chain.latest().startingAt(deletedBelow);
        if (latest.endOffset() >= log.logEndOffset() && Lineage.precedes(log, latest, writerEpoch)) {
            return latest;
        }
        return chain.endingAfter(log.logEndOffset()).map(history -> history.startingAt(deletedBelow))
                .filter(history -> Lineage.isPrefix(log, history)).findFirst().orElse(latest);
    }

    /**
     * Corruption may hide a transaction's marker, so the local producer state cannot tell which markers were lost. The
     * uploaded state replaces it if the object store has all local records. Otherwise, no marker is restored.
     */
    private void replaceCorruptLog(RemoteSegments uploaded, List<ListedObject> listing) {
        if (uploaded.startOffset() <= log.logStartOffset()
                && objects.findBroken(uploaded.between(log.logStartOffset(), uploadedEndOffset), listing).isEmpty()) {
            readLast(uploaded, isVerified(uploaded, listing) ? State.RESTARTING : State.QUARANTINING);
        } else {
            continueWith(State.DONE);
        }
    }

    /**
     * Returns whether the manifest lists segments beyond the local log end offset, but none of them is intact in the
     * object store. Such a manifest may have come from the object store of a cloned cluster.
     */
    private boolean isOnlyInManifest(RemoteSegments uploaded, List<ListedObject> listing) {
        List<RemoteSegment> later = uploaded.between(log.logEndOffset(), uploadedEndOffset);
        return !later.isEmpty() && objects.findBroken(later, listing).size() == later.size();
    }

    /** Returns whether every local record has a verified copy in the object store. */
    private boolean isVerified(RemoteSegments uploaded, List<ListedObject> listing) {
        List<RemoteSegment> needed = uploaded.between(log.logStartOffset(), log.logEndOffset());
        return uploaded.startOffset() <= log.logStartOffset()
                && Lineage.endsWith(log, log.logEndOffset(), uploaded.epochOf(log.logEndOffset() - 1))
                && objects.findBroken(needed, listing).isEmpty()
                && objects.findUnverified(needed, listing).isEmpty();
    }

    private void readLast(RemoteSegments uploaded, State next) {
        RemoteSegment segment = uploaded.all().isEmpty() ? null : uploaded.all().getLast();
        if (segment == null || segment.isRestored() || segment.isCut()) {
            continueWith(next);
            return;
        }
        objects.readIndex(segment, steps.then(index -> {
            last = index;
            continueWith(next);
        }, error -> {
            if (corruptReads.confirms(error)) {
                continueWith(next);
            } else {
                steps.retry(error, () -> readLast(uploaded, next));
            }
        }));
    }

    private void continueWith(State next) {
        assert state == State.SEARCHING : "the search ends only once";
        if (uploadedEndOffset > log.logEndOffset() && next != State.DONE) {
            log.probes().hit("tier.leader.continued");
            log.probes().report(LOG,
                    new TierEvent.ContinuedAfterUploads(log.partition(), log.logEndOffset(), uploadedEndOffset));
        }
        steps.stop();
        state = next;
        onProgress.run();
    }

    /**
     * Takes the next step, and returns whether the replica may start leading. Only this method modifies the log,
     * because only its caller knows that the replica is still the elected leader. The caller invokes it again whenever
     * the log becomes appendable.
     */
    public boolean advance() {
        if (state == State.QUARANTINING) {
            state = State.RESTARTING;
            log.truncateTo(log.logStartOffset());
        }
        if (state == State.RESTARTING && log.isAppendable()) {
            state = State.INSTALLING;
            stores.setReliesOnStore(true);
            log.truncateFullyAndStartAt(uploadedEndOffset, uploadedLastEpoch);
        } else if (state == State.INSTALLING) {
            state = State.FLUSHING;
            TieredLog.of(log).installProducers(producers(), () -> state = State.DONE);
        }
        return state == State.DONE && trySkipUsedOffsets();
    }

    /**
     * Skips the offsets of flushed records that neither tier has, because consumers may have read them. The last offset
     * gets an empty batch, so that the gap can be uploaded. Returns false while the log waits for the disk.
     */
    private boolean trySkipUsedOffsets() {
        long endOffset = log.corruption().usedBelow();
        if (log.logEndOffset() < endOffset && log.gapsBelow() < endOffset) {
            log.allowGapsBelow(endOffset);
        }
        if (log.logEndOffset() < endOffset) {
            if (log.gapsBelow() < endOffset || !log.isAppendable()) {
                return false;
            }
            BufferSlice empty = MutableRecordBatch.empty(endOffset - 1, leaderEpoch);
            log.appendAsFollower(empty.buffer(), empty.offset(), empty.lengthBytes());
            log.write();
        }
        return true;
    }

    private ProducerSnapshot producers() {
        return Optional.ofNullable(last)
                .map(index -> new ProducerSnapshot(uploadedEndOffset, index.producers().toByteArray()))
                .filter(ProducerSnapshot::isValid).orElse(ProducerSnapshot.of(uploadedEndOffset, List.of()));
    }

    /**
     * Calls {@code action} for each transaction whose marker was lost, passing true if the transaction was committed.
     * The outcome is known because only records below the last stable offset are uploaded: every transaction in a
     * remote segment has completed, and the segment index lists the aborted transactions. A segment
     * for lost records proves nothing about their transactions.
     */
    public void forEachLostMarker(BiConsumer<ProducerEntry, Boolean> action) {
        if (last != null && !last.name().isGap()) {
            List<AbortedTransaction> aborted = last.abortedBetween(uploadedEndOffset, uploadedEndOffset);
            openTransactions().forEach(producer -> action.accept(producer,
                    aborted.stream().noneMatch(each -> each.producerId() == producer.producerId())));
        }
    }

    private List<ProducerEntry> openTransactions() {
        return log.producers().entries().stream()
                .filter(producer -> producer.transactionFirstOffset() != ProducerEntry.NO_TRANSACTION).toList();
    }
}
