package dev.seedlog.quorum.storage;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.log.PartitionLog;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.quorum.snapshot.SnapshotReader;
import dev.seedlog.quorum.snapshot.SnapshotStore;
import dev.seedlog.raft.SnapshotId;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Detects corruption early by continuously rereading the metadata log and its snapshots at a low rate. Without
 * scrubbing, corruption could go unnoticed on several voters until they restart together, leaving no leader from which
 * to repair their logs.
 */
public final class MetadataScrubber {

    /** The pause after each {@link MetadataLogReader#WINDOW_BYTES} read. Scrubbing 100 MB takes about an hour. */
    private static final long PAUSE_NANOS = Nanos.ofSeconds(10);

    private final PartitionLog log;
    private final MetadataLogReader reader;
    private final SnapshotStore snapshots;
    private final SnapshotReader files;
    private final BooleanSupplier isRepairable;
    private final Timer timer;
    private long nextOffset;
    private SnapshotId lastSnapshot = SnapshotId.NONE;

    /**
     * Starts scrubbing.
     *
     * @param isRepairable whether the other voters can elect a leader without this replica. If they cannot, scrubbing
     *     is skipped, because corruption in old files must not stop a working quorum
     * @param guard runs each step, and handles any {@link CorruptFileException}
     */
    public MetadataScrubber(Timers timers, PartitionLog log, SnapshotStore snapshots, SnapshotReader files,
            BooleanSupplier isRepairable, Consumer<Runnable> guard) {
        this.isRepairable = isRepairable;
        this.log = log;
        this.reader = new MetadataLogReader(log);
        this.snapshots = snapshots;
        this.files = files;
        this.timer = timers.create("metadata scrub", () -> guard.accept(this::step));
        timer.startIn(PAUSE_NANOS);
    }

    private void step() {
        timer.startIn(PAUSE_NANOS);
        log.checkTruncation();
        if (!isRepairable.getAsBoolean() || !log.isAppendable()) {
            return;
        }
        nextOffset = Math.max(nextOffset, log.logStartOffset());
        if (nextOffset < log.highWatermark()) {
            nextOffset = reader.verifySome(nextOffset, log.highWatermark());
        }
        if (nextOffset >= log.highWatermark()) {
            nextOffset = 0;
            verifyNextSnapshot();
        }
    }

    /** Verifies one snapshot after each pass over the log, from the newest to the oldest. */
    private void verifyNextSnapshot() {
        SnapshotId older = snapshots.upTo(lastSnapshot.endOffset() - 1);
        lastSnapshot = older.isPresent() ? older : snapshots.latest();
        if (lastSnapshot.isPresent()) {
            files.readControls(snapshots.path(lastSnapshot));
            timer.startIn(PAUSE_NANOS * (1 + snapshots.sizeBytes(lastSnapshot) / MetadataLogReader.WINDOW_BYTES));
        }
    }

    public void stop() {
        timer.stop();
    }
}
