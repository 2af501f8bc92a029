package dev.seedlog.quorum;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.metadata.ImageLoader;
import dev.seedlog.metadata.ImageSnapshot;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.quorum.raft.ConflictingHistoryException;
import dev.seedlog.quorum.raft.RaftDriver;
import dev.seedlog.quorum.snapshot.SnapshotEncoder;
import dev.seedlog.quorum.snapshot.SnapshotLineage;
import dev.seedlog.quorum.snapshot.SnapshotPolicy;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.raft.SnapshotId;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds metadata images from the committed records of the metadata log, and publishes them to the rest of the node.
 *
 * <p>Nothing is published until the replica has caught up with the quorum, so that a restarted node does not act on an
 * outdated image. The loader also writes a snapshot whenever the byte or time threshold in {@link SnapshotPolicy} is
 * reached, but never in the middle of a metadata transaction. A large snapshot is encoded over several event loop
 * iterations, from an immutable image.
 */
public final class MetadataLoader {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataLoader.class);
    private static final long NANOS_PER_MS = 1_000_000L;
    private static final int SNAPSHOT_RECORDS_PER_TURN = 5_000;

    private final ShardEnv env;
    private final RaftDriver driver;
    private final BatchBuilder builder;
    private final RecordReader recordReader;
    private final QuorumObserver observer;
    private final MetadataListener listener;
    private final SnapshotPolicy policy;
    private final ImageLoader loader;
    private final Timer interval;
    private final Timer nextSlice;
    private final LoaderMetrics metrics;
    /** The size of the batches applied since {@link #lastSnapshot}. */
    private long bytesSinceSnapshot;
    /** Whether there are applied changes that have not been published. */
    private boolean changed;
    /** The snapshot that is being encoded or flushed; null if there is none. */
    private @Nullable PendingSnapshot pending;
    /** The snapshot that this loader most recently loaded or started to write. */
    private SnapshotId lastSnapshot = SnapshotId.NONE;

    private record PendingSnapshot(SnapshotId id, SnapshotEncoder encoder, Iterator<MetadataRecord> remaining) {
    }

    MetadataLoader(ShardEnv env, RaftDriver driver, BatchBuilder builder, RecordReader recordReader,
            QuorumObserver observer, SupportedFeatures supported,
            MetadataListener listener) {
        this.env = env;
        this.driver = driver;
        this.builder = builder;
        this.recordReader = recordReader;
        this.observer = observer;
        this.listener = listener;
        this.policy = driver.settings().snapshots();
        this.loader = new ImageLoader(supported);
        this.metrics = new LoaderMetrics(env.clock());
        this.interval = env.timers().create("metadata snapshot", () -> driver.guarded(this::onInterval));
        this.nextSlice = env.timers().create("metadata snapshot slice", () -> driver.guarded(this::encodeSlice));
    }

    /** Replaces the metadata with the contents of a snapshot, unless the metadata is already at least as recent. */
    void load(SnapshotId id) {
        if (isApplied(id)) {
            return;
        }
        env.probes().hit("quorum.snapshot.loaded");
        SnapshotReader.Content content = new SnapshotReader(env.disk(), recordReader)
                .readState(driver.snapshots().path(id), id);
        loader.snapshot(id.endOffset(), id.epoch(), content.lastContainedTimestampMs(), content.records());
        if (id.endOffset() > 0) {
            env.probes().report(LOG, new QuorumEvent.LoadedSnapshot(id.endOffset(), id.epoch()));
        }
        metrics.loaded();
        lastSnapshot = id;
        bytesSinceSnapshot = 0;
        changed = true;
        publish();
    }

    /** Returns whether the applied metadata already covers the snapshot, as can happen during a log repair. */
    private boolean isApplied(SnapshotId id) {
        return loader.nextOffset() > 0 && id.endOffset() <= loader.nextOffset();
    }

    /** See {@code RaftListener.checkSnapshot}. */
    void check(SnapshotId id, List<MetadataRecord> records) {
        if (loader.nextOffset() == 0 || isApplied(id) || loader.inTransaction()) {
            return;
        }
        String contradiction = SnapshotLineage.contradiction(loader.latest(),
                ImageSnapshot.image(records, SupportedFeatures.CURRENT), driver.settings().nodeId());
        if (contradiction != null) {
            throw new ConflictingHistoryException("controller " + driver.quorumState().leaderId(), contradiction);
        }
    }

    /** Applies newly committed records. */
    void committed(long highWatermark) {
        driver.reader().readTo(loader.nextOffset(), highWatermark, this::take);
        publish();
        // A snapshot is due after metadata.log.max.record.bytes.between.snapshots.
        if (bytesSinceSnapshot >= policy.maxBytesBetween() || env.faults().at("quorum.snapshot")) {
            writeSnapshot();
        }
        // A changed image gets a snapshot within metadata.log.max.snapshot.interval.ms.
        if (policy.maxIntervalMs() > 0 && !interval.armed()) {
            interval.startIn(policy.maxIntervalMs() * NANOS_PER_MS);
        }
    }

    private void take(RecordBatch batch) {
        observer.committed(driver.settings().nodeId(), batch);
        if (batch.isControl()) {
            loader.skipTo(batch.nextOffset(), batch.partitionLeaderEpoch());
        } else {
            long start = env.clock().workNanos();
            List<MetadataRecord> records = new ArrayList<>(batch.recordCount());
            SnapshotReader.decode(recordReader, batch, batch.baseOffset(), records);
            loader.records(batch.baseOffset(), batch.partitionLeaderEpoch(), batch.maxTimestamp(), records);
            metrics.applied(records.size(), env.clock().workNanos() - start);
            changed = true;
            if (driver.caughtUp() && !loader.inTransaction()) {
                observer.follows(driver.settings().nodeId(), appliedOffset(), loader.latest());
            }
        }
        bytesSinceSnapshot += batch.sizeBytes();
    }

    private void publish() {
        // Wait until this node has caught up: an image built from an old snapshot is missing recent topics.
        if (!changed || !driver.caughtUp()) {
            return;
        }
        MetadataDelta delta = loader.publish();
        if (delta != null) {
            changed = false;
            observer.follows(driver.settings().nodeId(), appliedOffset(), delta.after());
            observer.publishes(driver.settings().nodeId(), delta);
            listener.onMetadata(delta.after(), delta);
        }
    }

    private void onInterval() {
        writeSnapshot();
        interval.startIn(policy.maxIntervalMs() * NANOS_PER_MS);
    }

    /** Writes a snapshot of the last published image, unless one exists or a metadata transaction is open. */
    void writeSnapshot() {
        SnapshotId id = new SnapshotId(loader.nextOffset(), loader.lastEpoch());
        if (pending != null || !isWritable(id) || loader.inTransaction() || id.endOffset() == 0
                || id.equals(lastSnapshot)) {
            return;
        }
        var encoder = new SnapshotEncoder(builder, id.epoch(), env.clock().epochMillis(), loader.lastTimestampMs(),
                driver.controls().lastVersion(), driver.controls().votersBefore(id.endOffset()));
        pending = new PendingSnapshot(id, encoder, ImageSnapshot.iterate(loader.published()));
        env.probes().hit("quorum.snapshot.written");
        env.probes().report(LOG, new QuorumEvent.BeganSnapshot(id.endOffset(), id.epoch()));
        lastSnapshot = id;
        bytesSinceSnapshot = 0;
        encodeSlice();
    }

    /** False while the log is being repaired, or after a newer snapshot has been fetched from the leader. */
    private boolean isWritable(SnapshotId id) {
        return driver.caughtUp() && id.compareTo(driver.snapshots().latest()) > 0;
    }

    private void encodeSlice() {
        PendingSnapshot snapshot = requireNonNull(pending);
        if (!isWritable(snapshot.id)) {
            pending = null;
            return;
        }
        snapshot.encoder.append(snapshot.remaining,
                env.faults().at("quorum.snapshot.slice") ? 1 : SNAPSHOT_RECORDS_PER_TURN);
        if (snapshot.remaining.hasNext()) {
            nextSlice.startIn(0);
        } else {
            BufferSlice bytes = snapshot.encoder.finish();
            metrics.written(bytes.lengthBytes());
            driver.writeSnapshot(snapshot.id, bytes, () -> pending = null);
        }
    }

    /** The last published image. */
    public MetadataImage image() {
        return loader.published();
    }

    /** The offset of the last applied record, or -1. */
    public long appliedOffset() {
        return loader.nextOffset() - 1;
    }

    /** The wall-clock time of the last applied batch in milliseconds. */
    long appliedTimestampMs() {
        return loader.lastTimestampMs();
    }

    LoaderMetrics metrics() {
        return metrics;
    }

    void stop() {
        interval.stop();
        nextSlice.stop();
    }
}
