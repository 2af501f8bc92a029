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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of {@code .seedlog_segment_inventory}, which lists a log's segments and checksums so that recovery can
 * detect missing or corrupt files. The body of this {@link SidecarFile} has one key and value per line.
 *
 * @param startOffset a lower bound on the log start offset, used if the log start offset checkpoint is lost
 * @param gapsBelow see {@link LogView#gapsBelow}
 * @param epochsChecksum the checksum of the leader epoch checkpoint, or {@link #NO_CHECKSUM}
 * @param segments the flushed segments in offset order. The last segment has a summary only after a clean shutdown
 */
public record Inventory(long startOffset, long gapsBelow, long epochsChecksum, List<Listed> segments) {

    /** Indicates that the leader epoch checkpoint is absent or cannot be trusted. */
    public static final long NO_CHECKSUM = -1;
    /** The inventory of a log that was never flushed. It needs no file. */
    public static final Inventory EMPTY = new Inventory(0, 0, NO_CHECKSUM, List.of());

    private static final Logger LOGGER = LoggerFactory.getLogger(Inventory.class);
    private static final List<String> HEAD = List.of("start.offset", "gaps.below", "leader.epochs");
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
        List<String[]> entries =
                SidecarFile.INVENTORY.decodeText(path, bytes).lines().map(line -> line.split(" ", -1)).toList();
        if (entries.stream().anyMatch(fields -> fields.length != FIELDS)
                || !entries.stream().limit(HEAD.size()).map(fields -> fields[0]).toList().equals(HEAD)) {
            throw new CorruptFileException(path, "it is incomplete");
        }
        Iterator<Long> head = entries.stream().limit(HEAD.size()).map(fields -> CheckpointText.number(path, fields[1]))
                .iterator();
        List<Listed> segments = entries.stream().skip(HEAD.size())
                .map(fields -> new Listed(CheckpointText.number(path, fields[0]), decodeSummary(path, fields[1])))
                .toList();
        return new Inventory(head.next(), head.next(), head.next(), segments);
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

    /** Returns a copy that permits gaps below {@code belowOffset} and omits the summaries of the given segments. */
    public Inventory withGaps(long belowOffset, List<Long> baseOffsets) {
        return new Inventory(startOffset, Math.max(gapsBelow, belowOffset), epochsChecksum, segments.stream()
                .map(each -> baseOffsets.contains(each.baseOffset) ? new Listed(each.baseOffset, null) : each)
                .toList());
    }

    /** Replaces the file in the directory of a log that is not loaded. */
    public void write(Disk disk, String directory, DiskDone done) {
        FileReplacement.start(disk, directory, LogFileNames.INVENTORY, encode(), done);
    }

    public byte[] encode() {
        List<String> lines = new ArrayList<>();
        Iterator<Long> head = List.of(startOffset, gapsBelow, epochsChecksum).iterator();
        HEAD.forEach(name -> lines.add(name + " " + head.next()));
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
        return segments.isEmpty() ? -1 : segments.get(segments.size() - 1).baseOffset;
    }

    /** The summary of the segment at an offset; null if there is none. */
    public @Nullable SegmentSummary summaryOf(long baseOffset) {
        int found = Collections.binarySearch(segments, new Listed(baseOffset, null),
                Comparator.comparingLong(Listed::baseOffset));
        return found < 0 ? null : segments.get(found).summary;
    }
}
