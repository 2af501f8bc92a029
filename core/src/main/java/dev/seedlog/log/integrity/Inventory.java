package dev.seedlog.log.integrity;

import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.log.file.CheckpointText;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SidecarFile;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.segment.SegmentSummary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of {@code .seedlog_segment_inventory}, which lists a log's segments and checksums so that recovery can
 * detect missing or corrupt files. The body of this {@link SidecarFile} has one key and value per line.
 *
 * @param startOffset a lower bound on the log start offset, used if the log start offset checkpoint is lost
 * @param epochBeforeStart the leader epoch of the record before {@code startOffset}, or -1 if it is unknown
 * @param gapsBelow see {@link LogView#gapsBelow}
 * @param compactedByAllBelow the offset up to which all replicas have compacted, and below which tombstones may expire
 * @param expiredBelow the offset below which tombstones and transaction markers have expired
 * @param usedBelow see {@link CorruptRanges#usedBelow}
 * @param lostFrom the first of the lost records that end at {@code startOffset}, or -1; see
 *     {@link CorruptRanges#lostFrom}
 * @param epochsChecksum the checksum of the leader epoch checkpoint, or {@link #NO_CHECKSUM}
 * @param segments the flushed segments in offset order. The last segment has a summary only after a clean shutdown
 */
public record Inventory(long startOffset, int epochBeforeStart, long gapsBelow, long compactedByAllBelow,
        long expiredBelow, long usedBelow, long lostFrom, long epochsChecksum, List<Listed> segments) {

    /** Indicates that the leader epoch checkpoint is absent or cannot be trusted. */
    public static final long NO_CHECKSUM = -1;
    /** The inventory of a log that was never flushed. It needs no file. */
    public static final Inventory EMPTY = new Inventory(0, -1, 0, 0, 0, 0, -1, NO_CHECKSUM, List.of());

    private static final Logger LOGGER = LoggerFactory.getLogger(Inventory.class);
    private static final String START_OFFSET = "start.offset";
    private static final String GAPS_BELOW = "gaps.below";
    private static final String LEADER_EPOCHS = "leader.epochs";
    /** Omitted if it is unknown. */
    private static final String EPOCH_BEFORE_START = "epoch.before.start";
    /** Omitted if it is 0. */
    private static final String COMPACTED_BY_ALL_BELOW = "compacted.by.all.below";
    /** Omitted if it is 0. */
    private static final String EXPIRED_BELOW = "expired.below";
    /** Omitted if it is 0. */
    private static final String USED_BELOW = "used.below";
    /** Omitted if it is -1. */
    private static final String LOST_FROM = "lost.from";
    private static final String NO_SUMMARY = "-";
    private static final int FIELDS = 2;
    private static final int SUMMARY_VALUES = 7;

    /** A segment entry. The summary is null if the segment is unsealed or is being replaced. */
    public record Listed(long baseOffset, @Nullable SegmentSummary summary) {
    }

    /** Reads the file in a partition's directory; null if it is missing or corrupt. */
    public static @Nullable Inventory read(Disk disk, String directory) {
        String path = directory + "/" + LogFileNames.INVENTORY;
        try {
            byte[] bytes = SmallFiles.read(disk, path);
            return bytes == null ? null : decode(path, bytes);
        } catch (CorruptFileException e) {
            LOGGER.warn("{}; ignoring the file", e.getMessage());
            return null;
        }
    }

    static Inventory decode(String path, byte[] bytes) {
        Map<String, String> named = new TreeMap<>();
        List<Listed> segments = new ArrayList<>();
        for (String line : SidecarFile.INVENTORY.decodeText(path, bytes).lines().toList()) {
            String[] fields = line.split(" ", -1);
            if (fields.length != FIELDS) {
                throw new CorruptFileException(path, "it is incomplete");
            } else if (fields[0].contains(".")) {
                named.put(fields[0], fields[1]);
            } else {
                segments.add(new Listed(CheckpointText.number(path, fields[0]), decodeSummary(path, fields[1])));
            }
        }
        if (!named.keySet().containsAll(List.of(START_OFFSET, GAPS_BELOW, LEADER_EPOCHS))) {
            throw new CorruptFileException(path, "it is incomplete");
        }
        ToLongFunction<String> value = name -> CheckpointText.number(path, named.getOrDefault(name, "-1"));
        return new Inventory(value.applyAsLong(START_OFFSET), (int) value.applyAsLong(EPOCH_BEFORE_START),
                value.applyAsLong(GAPS_BELOW), Math.max(0, value.applyAsLong(COMPACTED_BY_ALL_BELOW)),
                Math.max(0, value.applyAsLong(EXPIRED_BELOW)), Math.max(0, value.applyAsLong(USED_BELOW)),
                value.applyAsLong(LOST_FROM), value.applyAsLong(LEADER_EPOCHS), List.copyOf(segments));
    }

    private static @Nullable SegmentSummary decodeSummary(String path, String text) {
        if (text.equals(NO_SUMMARY)) {
            return null;
        }
        List<Long> values = Stream.of(text.split(",")).map(value -> CheckpointText.number(path, value)).toList();
        if (values.size() != SUMMARY_VALUES) {
            throw new CorruptFileException(path, "a segment has " + values.size() + " values");
        }
        Iterator<Long> next = values.iterator();
        return new SegmentSummary(next.next().intValue(), next.next(), next.next(), next.next(), next.next(),
                next.next(), next.next());
    }

    /** Returns the start offset that the log would have if it had not lost any of its first records. */
    public long deletedBelow() {
        return lostFrom >= 0 ? lostFrom : startOffset;
    }

    /** Returns a copy that permits gaps below {@code belowOffset} and omits the summaries of the given segments. */
    public Inventory withGaps(long belowOffset, List<Long> baseOffsets) {
        List<Listed> listed = segments.stream()
                .map(each -> baseOffsets.contains(each.baseOffset) ? new Listed(each.baseOffset, null) : each)
                .toList();
        return new Inventory(startOffset, epochBeforeStart, Math.max(gapsBelow, belowOffset), compactedByAllBelow,
                expiredBelow, usedBelow, lostFrom, epochsChecksum, listed);
    }

    /** Replaces the file in the directory of a log that is not loaded. */
    public void write(Disk disk, String directory, DiskDone done) {
        FileReplacement.start(disk, directory, LogFileNames.INVENTORY, encode(), done);
    }

    public byte[] encode() {
        List<String> lines = new ArrayList<>(List.of(START_OFFSET + " " + startOffset, GAPS_BELOW + " " + gapsBelow,
                LEADER_EPOCHS + " " + epochsChecksum));
        if (epochBeforeStart >= 0) {
            lines.add(EPOCH_BEFORE_START + " " + epochBeforeStart);
        }
        if (compactedByAllBelow > 0) {
            lines.add(COMPACTED_BY_ALL_BELOW + " " + compactedByAllBelow);
        }
        if (expiredBelow > 0) {
            lines.add(EXPIRED_BELOW + " " + expiredBelow);
        }
        if (usedBelow > 0) {
            lines.add(USED_BELOW + " " + usedBelow);
        }
        if (lostFrom >= 0) {
            lines.add(LOST_FROM + " " + lostFrom);
        }
        segments.forEach(segment -> lines.add(segment.baseOffset + " " + encode(segment.summary)));
        return SidecarFile.INVENTORY.encodeText(String.join("\n", lines) + "\n");
    }

    private static String encode(@Nullable SegmentSummary summary) {
        return summary == null ? NO_SUMMARY
                : summary.sizeBytes() + "," + summary.offsetsChecksum() + "," + summary.maxTimestampMs() + ","
                        + summary.maxTimestampOffset() + "," + summary.offsetIndexChecksum() + ","
                        + summary.timeIndexChecksum() + "," + summary.transactionIndexChecksum();
    }

    /** The base offset of the last listed segment; -1 if there is none. */
    public long lastBaseOffset() {
        return segments.isEmpty() ? -1 : segments.getLast().baseOffset;
    }

    /** The summary of the segment at an offset; null if there is none. */
    public @Nullable SegmentSummary summaryOf(long baseOffset) {
        int found = Collections.binarySearch(segments, new Listed(baseOffset, null),
                Comparator.comparingLong(Listed::baseOffset));
        return found < 0 ? null : segments.get(found).summary;
    }
}
