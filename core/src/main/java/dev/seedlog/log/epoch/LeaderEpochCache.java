package dev.seedlog.log.epoch;

import dev.seedlog.env.DiskDone;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.io.LogContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader epoch cache, which maps each leader epoch in a log to its start offset (KIP-101). Entries are in ascending
 * order of both epoch and offset. Replicas compare epochs to find the offset where their logs diverge.
 *
 * <p>Offsets alone cannot reveal divergence: after a failover, two logs may contain different records at the same
 * offset. However, each epoch has a single leader, which writes each offset only once. If two logs have the same epoch
 * at an offset, they are therefore identical up to that offset.
 *
 * <pre>
 * offset     0  1  2  3  4  5  6     entries
 * leader     1  1  1  1  3  3  3     1 from 0, 3 from 4
 * follower   1  1  1  2  2           1 from 0, 2 from 3
 * </pre>
 *
 * <p>In this example, the follower fetches from offset 5 with last fetched epoch 2. The leader has no epoch 2, so
 * {@link #endOf} returns the preceding epoch: epoch 1, which ends at offset 4 (KIP-279). In the follower's log, epoch 1
 * ends at offset 3. The follower truncates to the lower of the two end offsets and resumes fetching from offset 3.
 *
 * <p>Like a Raft snapshot, the cache also keeps the epoch of the last deleted record, as an entry that starts one
 * offset before the log start offset. That epoch identifies all deleted and tiered records, so that even a log without
 * local records can be compared with another log. It is unknown after Kafka has used the log.
 *
 * <p>The {@linkplain #local local entries} are stored in Kafka's checkpoint file, and the epoch of the last deleted
 * record in the segment inventory. Every batch also carries its epoch, so recovery can rebuild the local entries.
 */
public final class LeaderEpochCache {

    private static final Logger LOGGER = LoggerFactory.getLogger(LeaderEpochCache.class);

    private final List<EpochEntry> entries = new ArrayList<>(2);
    /** The offset below which records have been deleted. At most one entry starts before this offset. */
    private long deletedBelow;

    /** Creates a cache from entries in ascending order. */
    public static LeaderEpochCache of(List<EpochEntry> ascending) {
        LeaderEpochCache epochs = new LeaderEpochCache();
        epochs.entries.addAll(ascending);
        return epochs;
    }

    /**
     * Loads the leader epoch checkpoint from a partition directory.
     *
     * @param from the lowest offset that the checkpoint must cover
     * @param checksum given the {@link #checksum} of the loaded epochs, returns whether they can be trusted
     * @return false if the epochs must be rebuilt from the batches
     */
    public boolean load(LogContext context, String directory, long from, LongPredicate checksum) {
        String path = directory + "/" + LogFileNames.LEADER_EPOCHS;
        try {
            byte[] bytes = SmallFiles.read(context.disk(), path);
            List<EpochEntry> found = bytes == null || bytes.length == 0 ? null : decode(path, bytes);
            if (found != null && !checksum.test(checksum(found))) {
                // A mismatch need not be corruption: a crash between the updates of the two files also causes it.
                LOGGER.info("{} does not match {}; rebuilding the leader epochs from the batches", path,
                        LogFileNames.INVENTORY);
                context.probes().hit("log.epochs.corrupt");
                return false;
            }
            if (found != null && (found.isEmpty() || found.get(0).startOffset() <= from)) {
                entries.addAll(found);
                return true;
            }
        } catch (CorruptFileException e) {
            LOGGER.warn("{}; rebuilding the leader epochs from the batches", e.getMessage());
            context.probes().hit("log.epochs.corrupt");
        }
        return false;
    }

    /** Durably replaces the leader epoch checkpoint in a partition directory. */
    public void store(LogContext context, String directory, DiskDone done) {
        FileReplacement.start(context.flushQueue(), directory, LogFileNames.LEADER_EPOCHS,
                encode(local().entries), done);
    }

    /** Parses a leader epoch checkpoint. */
    static List<EpochEntry> decode(String path, byte[] bytes) {
        List<EpochEntry> decoded = new ArrayList<>();
        EpochEntry last = new EpochEntry(-1, -1);
        for (String[] fields : CheckpointText.decode(path, bytes, 2)) {
            EpochEntry entry = new EpochEntry(CheckpointText.smallNumber(path, fields[0]),
                    CheckpointText.number(path, fields[1]));
            if (entry.epoch() <= last.epoch() || entry.startOffset() < last.startOffset()
                    || entry.startOffset() < 0) {
                throw new CorruptFileException(path, entry + " follows " + last);
            }
            decoded.add(entry);
            last = entry;
        }
        return decoded;
    }

    /** Serializes entries in the checkpoint format. */
    public static byte[] encode(List<EpochEntry> entries) {
        return CheckpointText.encode(lines(entries));
    }

    /** The checksum of a checkpoint with these entries. */
    public static long checksum(List<EpochEntry> entries) {
        return CheckpointText.checksumOf(lines(entries));
    }

    private static List<String> lines(List<EpochEntry> entries) {
        return entries.stream().map(entry -> entry.epoch() + " " + entry.startOffset()).toList();
    }

    /** Returns a copy without the epoch of the last deleted record. Kafka's cache would have the same entries. */
    public LeaderEpochCache local() {
        LeaderEpochCache local = of(entries);
        local.truncateFromStart(deletedBelow);
        return local;
    }

    /**
     * Records that {@code epoch} begins at {@code startOffset}, unless it is known to begin there or before.
     * Contradicting entries with later epochs or offsets are removed.
     *
     * @return whether anything changed
     */
    public boolean assign(int epoch, long startOffset) {
        if (epoch < 0 || startOffset < 0) {
            return false;
        }
        if (!entries.isEmpty()) {
            EpochEntry last = entries.getLast();
            if (last.epoch() == epoch && startOffset >= last.startOffset()) {
                return false;
            }
        }
        while (!entries.isEmpty()) {
            EpochEntry last = entries.getLast();
            if (last.epoch() < epoch && last.startOffset() < startOffset) {
                break;
            }
            entries.removeLast();
        }
        entries.add(new EpochEntry(epoch, startOffset));
        return true;
    }

    /**
     * Reconciles the cache with a batch read during recovery. Batches must be passed in offset order. An epoch may
     * start before its first remaining batch, because compaction may have removed earlier batches.
     */
    public void found(int epoch, long firstOffset, long lastOffset) {
        if (epoch < 0) {
            return;
        }
        int next = entries.size();
        while (next > 0 && entries.get(next - 1).startOffset() > lastOffset) {
            next--;
        }
        while (next > 0 && contradicts(entries.get(next - 1), epoch, firstOffset)) {
            entries.remove(--next);
        }
        if (next == 0 || entries.get(next - 1).epoch() < epoch) {
            entries.add(next++, new EpochEntry(epoch, firstOffset));
        }
        while (next < entries.size() && entries.get(next).epoch() <= epoch) {
            entries.remove(next);
        }
    }

    /** Whether a cache entry that starts before the end of a batch conflicts with the batch's epoch and base offset. */
    private static boolean contradicts(EpochEntry entry, int epoch, long firstOffset) {
        return entry.epoch() > epoch || entry.startOffset() > firstOffset
                || (entry.epoch() < epoch && entry.startOffset() == firstOffset);
    }

    /** The newest epoch, or -1. */
    public int latestEpoch() {
        return entries.isEmpty() ? -1 : entries.getLast().epoch();
    }

    /** The oldest entry. */
    public @Nullable EpochEntry earliest() {
        return entries.isEmpty() ? null : entries.get(0);
    }

    /** Whether the cache is non-empty and its earliest epoch starts at or after {@code offset}. */
    public boolean beginFrom(long offset) {
        return !entries.isEmpty() && entries.get(0).startOffset() >= offset;
    }

    /** The epoch of the record at {@code offset}, or -1 if it is unknown. */
    public int epochOf(long offset) {
        int next = firstAfter(offset);
        return next == 0 ? -1 : entries.get(next - 1).epoch();
    }

    /** The start of the first epoch that begins after an offset; {@link Long#MAX_VALUE} if there is none. */
    public long nextStartAfter(long offset) {
        int next = firstAfter(offset);
        return next == entries.size() ? Long.MAX_VALUE : entries.get(next).startOffset();
    }

    /** The index of the first entry that starts after an offset. */
    private int firstAfter(long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).startOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Returns the end of {@code epoch}, or of the largest known epoch below it. The latest epoch ends at {@code
     * logEndOffset}.
     */
    public EpochEnd endOf(int epoch, long logEndOffset) {
        if (epoch < 0 || entries.isEmpty() || epoch > latestEpoch()) {
            return EpochEnd.UNKNOWN;
        }
        if (epoch == latestEpoch()) {
            return new EpochEnd(epoch, logEndOffset);
        }
        int floor = epoch;
        for (EpochEntry entry : entries) {
            if (entry.epoch() > epoch) {
                return new EpochEnd(floor, entry.startOffset());
            }
            floor = entry.epoch();
        }
        return EpochEnd.UNKNOWN;
    }

    /** Removes the epochs that begin at {@code endOffset} or later. */
    public void truncateFromEnd(long endOffset) {
        while (!entries.isEmpty() && entries.getLast().startOffset() >= endOffset) {
            entries.removeLast();
        }
        deletedBelow = Math.min(deletedBelow, endOffset);
    }

    /**
     * Removes the epochs of deleted records, and keeps only the epoch of the last deleted record.
     *
     * @param epochBefore the epoch of the record before {@code startOffset}, or -1 if it is unknown
     */
    public void startAt(long startOffset, int epochBefore) {
        truncateFromStart(startOffset);
        deletedBelow = startOffset;
        EpochEntry first = earliest();
        boolean fits = first == null || (first.startOffset() == startOffset && first.epoch() >= epochBefore);
        if (epochBefore >= 0 && startOffset > 0 && fits) {
            entries.removeIf(entry -> entry.epoch() == epochBefore);
            entries.add(0, new EpochEntry(epochBefore, startOffset - 1));
        }
    }

    /** Removes the epochs that end before {@code startOffset}. The epoch containing that offset now starts there. */
    public void truncateFromStart(long startOffset) {
        EpochEntry removed = null;
        while (!entries.isEmpty() && entries.get(0).startOffset() <= startOffset) {
            removed = entries.remove(0);
        }
        if (removed != null) {
            entries.add(0, new EpochEntry(removed.epoch(), startOffset));
        }
    }

    /** The epochs that cover {@code [fromOffset, toOffset)}, with the first entry clamped to {@code fromOffset}. */
    public List<EpochEntry> between(long fromOffset, long toOffset) {
        LeaderEpochCache part = of(entries.subList(Math.max(0, firstAfter(fromOffset) - 1), firstAfter(toOffset - 1)));
        part.truncateFromStart(fromOffset);
        return part.entries();
    }

    /** Appends epoch entries for records that follow the records already covered by the cache. */
    public void append(List<EpochEntry> ascending) {
        ascending.forEach(entry -> assign(entry.epoch(), entry.startOffset()));
    }

    /** Removes all epochs. */
    public void clear() {
        entries.clear();
        deletedBelow = 0;
    }

    /** All entries, ascending. */
    public List<EpochEntry> entries() {
        return List.copyOf(entries);
    }
}
