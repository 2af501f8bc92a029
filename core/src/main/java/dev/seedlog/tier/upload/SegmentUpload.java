package dev.seedlog.tier.upload;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.FileRegion;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.store.ObjectUpload;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.LogRead;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.producer.ProducerSnapshot;
import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentIndex;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.manifest.PartitionStores;
import dev.seedlog.tier.manifest.StartOffsets;
import dev.seedlog.tier.task.BrokerQuota;
import dev.seedlog.tier.task.TaskSteps;
import dev.seedlog.tier.task.TierContext;
import dev.seedlog.tier.task.TierSettings;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Uploads an offset range of the local log as one remote segment: first the record batches, then the segment index.
 * Each batch is verified after it has been copied into the upload buffer, so that disk corruption never reaches the
 * object store. The upload reads a small slice of the log per event loop iteration, and holds one multipart upload part
 * in memory at a time.
 */
final class SegmentUpload {
    /** How long to wait before retrying a disk read, in case the prefetch does not wake this upload. */
    private static final long DISK_WAIT_NANOS = Nanos.ofMillis(100);

    private final TierContext context;
    private final BrokerQuota quota;
    private final StartOffsets startOffsets;
    private final PartitionLog log;
    private final LocalTier local;
    private final PartitionObjects objects;
    private final SegmentName name;
    private final StoreDone<RemoteSegments> done;
    private final TaskSteps steps;
    private final ObjectUpload object;
    private final ChunkTable chunks;
    private final int partBytes;
    private final int sliceBytes;
    /** The heap reservation for a batch that is larger than an upload part. */
    private final HeapReservation reservation;
    private UnsafeBuffer part;
    private int filledBytes;
    private long nextOffset;
    private boolean awaitsDisk;
    private boolean isComplete;

    /**
     * Creates the upload without starting it.
     *
     * @param expectedBytes the estimated segment size
     * @param done receives the uploaded segment and its leader epochs
     */
    SegmentUpload(TierContext context, PartitionStores stores, BrokerQuota quota, StartOffsets startOffsets,
            SegmentName name, long expectedBytes, StoreDone<RemoteSegments> done) {
        TierSettings settings = context.settings();
        this.context = context;
        this.quota = quota;
        this.startOffsets = startOffsets;
        this.log = stores.log;
        this.local = stores.local;
        this.objects = stores.objects;
        this.name = name;
        this.done = done;
        this.reservation = new HeapReservation(context.env.shards());
        this.steps = new TaskSteps(context, "upload a segment");
        this.object = objects.store().upload(objects.key(name + BucketLayout.LOG_SUFFIX));
        this.chunks = new ChunkTable(settings.chunkBytes());
        this.partBytes = settings.partBytes(objects.store());
        this.sliceBytes = settings.chunkBytes() / 2;
        this.part = new UnsafeBuffer(new byte[(int) Math.min(expectedBytes, partBytes + sliceBytes)]);
        this.nextOffset = name.baseOffset();
    }

    SegmentName name() {
        return name;
    }

    void start() {
        steps.runIn(0, this::advance);
    }

    void onLocalReadable() {
        if (awaitsDisk) {
            start();
        }
    }

    /** Cancels the upload without invoking the callback. */
    void stop() {
        steps.stop();
        releasePart();
        if (!isComplete) {
            object.abort();
        }
    }

    private void releasePart() {
        part = new UnsafeBuffer(new byte[0]);
        reservation.lowerTo(0);
    }

    private void advance() {
        awaitsDisk = false;
        try {
            if (!local.isUsable()) {
                fail("the log is closed");
            } else if (filledBytes > partBytes) {
                sendPart();
            } else if (nextOffset < name.endOffset()) {
                readSlice();
            } else {
                complete();
            }
        } catch (CorruptFileException e) {
            context.env.probes().hit("tier.upload.corrupt");
            fail(String.valueOf(e.getMessage()));
        }
    }

    private void readSlice() {
        long throttleNanos = quota.waitNanos();
        if (throttleNanos > 0) {
            context.env.probes().hit("tier.upload.throttled");
            steps.runIn(throttleNanos, this::advance);
            return;
        }
        LogRead read = local.read(nextOffset, sliceBytes, name.endOffset());
        FileRegion region = read.region();
        if (read.cold()) {
            awaitDisk();
        } else if (region == null) {
            fail("the local log no longer has offset " + nextOffset);
        } else if (region.sizeBytes() > partBytes
                && !reservation.tryRaiseTo(region.sizeBytes(), HeapReservation.Purpose.STORED_BATCH)) {
            region.release();
            steps.runIn(HeapReservation.RETRY_NANOS, this::advance);
        } else {
            try {
                copy(region);
            } finally {
                region.release();
            }
            start();
        }
    }

    private void awaitDisk() {
        awaitsDisk = true;
        steps.runIn(DISK_WAIT_NANOS, this::advance);
    }

    private void copy(FileRegion region) {
        if (filledBytes + region.sizeBytes() > part.capacity()) {
            int capacity = Math.max(filledBytes + region.sizeBytes(), partBytes + sliceBytes);
            part = new UnsafeBuffer(Arrays.copyOf(part.byteArray(), capacity));
        }
        int before = filledBytes;
        local.copyVerified(region, nextOffset, part, filledBytes, batch -> {
            chunks.add(batch, part.byteArray(), filledBytes);
            filledBytes += batch.sizeBytes();
            nextOffset = batch.nextOffset();
        });
        quota.take(filledBytes - before);
    }

    /** Sends one part. All parts except the last have the same size, which some object stores require. */
    private void sendPart() {
        context.env.probes().hit("tier.upload.part");
        object.append(new BufferSlice(part, 0, partBytes), steps.then(sent -> onPartSent(), this::fail));
    }

    private void onPartSent() {
        filledBytes -= partBytes;
        System.arraycopy(part.byteArray(), partBytes, part.byteArray(), 0, filledBytes);
        if (reservation.bytes() > 0 && filledBytes <= partBytes) {
            part = new UnsafeBuffer(Arrays.copyOf(part.byteArray(), partBytes + sliceBytes));
            reservation.lowerTo(0);
        }
        advance();
    }

    private void complete() {
        ProducerSnapshot producers = local.producersAt(name.endOffset());
        if (producers == null && local.isSnapshotPending(name.endOffset())) {
            // A producer snapshot rebuilt by log recovery is written by the next flush, but an idle log never flushes
            // on its own.
            log.requestFlush();
            awaitDisk();
            return;
        }
        if (nextOffset != name.endOffset() || log.lastStableOffset() < name.endOffset()) {
            fail("its records do not end at offset " + name.endOffset() + ", or are not stable");
            return;
        }
        SegmentIndex index = new SegmentIndex(name, startOffsets.deletedBelow(), context.env.clock().clusterMillis(),
                chunks.finish(), log.leaderEpochs().between(name.baseOffset() - 1, name.endOffset()),
                log.lookup().abortedTransactions(name.baseOffset(), name.endOffset()),
                producers == null ? BufferSlice.EMPTY : BufferSlice.of(producers.bytes()));
        object.complete(new BufferSlice(part, 0, filledBytes), steps.then(sent -> putIndex(index), this::fail));
    }

    private void putIndex(SegmentIndex index) {
        isComplete = true;
        releasePart();
        byte[] encoded = index.encode();
        RemoteSegments uploaded =
                new RemoteSegments(name.baseOffset(), List.of(index.toSegment(encoded)), index.epochs());
        objects.store().put(objects.key(name + BucketLayout.INDEX_SUFFIX), BufferSlice.of(encoded),
                PutCondition.NONE, steps.then(version -> done.onSuccess(uploaded), this::fail));
    }

    private void fail(String reason) {
        fail(new StoreError(StoreError.Kind.REJECTED, objects.url() + "/" + name + BucketLayout.LOG_SUFFIX,
                reason));
    }

    private void fail(StoreError error) {
        stop();
        done.onFailure(error);
    }
}
