package dev.seedlog.log.integrity;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.OpenMode;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.CorruptionMarker;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.log.io.LogContext;
import dev.seedlog.log.segment.CorruptRange;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the offset ranges of a log that are corrupt or missing, so that the log can stay online while it is repaired.
 * A range can be at the start, in the middle or at the end of the log. Reads that reach a range fail, while the
 * surrounding records remain readable. A range whose records are missing, rather than corrupt, is called a hole.
 *
 * <p>A replica repairs the first range by fetching from the range's start offset. A range is removed once it has been
 * restored with the original batches ({@code RangeRepair}), has been truncated away, or falls below the log start
 * offset. {@link CorruptionMarker} files allow recovery to find the ranges again after a restart.
 *
 * <p>A log that has lost files may also have lost an unknown number of records at its tail. This is represented by an
 * {@linkplain #isEndMissing open-ended range} after the log end offset, which remains until the controller has been
 * told about the loss. After that, the replica is treated like any lagging replica.
 *
 * <p>This class makes all changes to the ranges and their marker files. Each segment stores its own ranges, so that
 * they are deleted or truncated together with the segment's records.
 *
 * <p>Only a {@code SegmentVerification} can declare bytes corrupt. A failed read just reports the bytes as
 * {@linkplain #suspect suspect}, and the {@code LogScrubber} verifies them immediately.
 */
public final class CorruptRanges {

    private static final Logger LOGGER = LoggerFactory.getLogger(CorruptRanges.class);
    private static final int MAX_SUSPICIONS = 16;
    private static final long SUSPECT_AGAIN_NANOS = 60_000_000_000L;

    private final LogContext context;
    private final TopicPartition partition;
    private final SegmentList segments;
    /** The log that these ranges belong to; see {@link #track}. */
    @LateInit
    private LogView log;
    /** The ranges of all segments, as collected by the last {@link #refresh}. */
    private List<CorruptRange> ranges = List.of();
    /** The marker files that are expected to exist in the partition directory. */
    private List<CorruptionMarker> markers = List.of();
    /** Verification requests waiting for the scrubber, oldest first. */
    private List<Suspicion> suspicions = List.of();
    private long firstUndecidedOffset = Long.MAX_VALUE;
    private long unreplayedEndOffset;
    /** The segment last reported as suspect, at {@link #lastSuspectedNanos}. Used to rate-limit verification. */
    private @Nullable Segment lastSuspected;
    private long lastSuspectedNanos;
    /** A hole that must be repaired by truncation, because the batches around it could not be replayed; or null. */
    private @Nullable CorruptRange unfillableHole;
    private boolean endMissing;
    private boolean endUnverified;
    private long usedBelow;
    /** With {@link #lostBelow}, the lost records that the log start offset has last advanced past. */
    private long lostFrom = -1;
    private long lostBelow = -1;
    private boolean outdated;
    /** The latest loss of records that no other replica has; null if there was none since the log was loaded. */
    private @Nullable String lostRecords;
    private Runnable onSuspected = () -> {};
    private Runnable onChanged = () -> {};

    /**
     * A request to verify {@code sizeBytes} bytes, starting at the batch that contains {@code offset}.
     *
     * @param maxBaseOffset no segment with a higher base offset is verified
     */
    public record Suspicion(long offset, long sizeBytes, long maxBaseOffset) {
    }

    public CorruptRanges(LogContext context, TopicPartition partition, SegmentList segments) {
        this.context = context;
        this.partition = partition;
        this.segments = segments;
    }

    /** Associates these ranges with a log, replacing any previous owner. */
    public void track(LogView owner) {
        log = owner;
    }

    public void listen(Runnable suspected, Runnable changed) {
        onSuspected = suspected;
        onChanged = changed;
    }

    /** Whether the log has no known corrupt or missing records. */
    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Whether the log is intact apart from corrupt batches: it has no holes and its producer state is complete. */
    public boolean hasOnlyCorruptBatches() {
        return markers.stream().allMatch(marker -> marker.kind() == CorruptionMarker.Kind.CORRUPT)
                && ranges.stream().noneMatch(CorruptRange::isHole);
    }

    /** The ranges, in ascending order. */
    public List<CorruptRange> all() {
        return ranges;
    }

    /** Asks the scrubber to verify {@code sizeBytes} bytes starting at an offset where a read failed. */
    public void suspect(long offset, long sizeBytes) {
        request(new Suspicion(offset, sizeBytes, Long.MAX_VALUE));
    }

    /** Asks the scrubber to verify only this segment, because a follower is waiting to read it. */
    public void requestClearance(Segment segment) {
        request(new Suspicion(segment.baseOffset(), segment.sizeBytes(), segment.baseOffset()));
    }

    private void request(Suspicion suspicion) {
        if (log.kind().isRepairable() && suspicions.size() < MAX_SUSPICIONS && !suspicions.contains(suspicion)) {
            List<Suspicion> all = new ArrayList<>(suspicions);
            all.add(suspicion);
            suspicions = all;
            onSuspected.run();
        }
    }

    /** Asks the scrubber to verify the segment that an error refers to, if any. */
    public void suspect(CorruptFileException error) {
        Segment segment = segmentNamedBy(error);
        if (segment != null) {
            suspect(segment);
        }
    }

    /**
     * Asks the scrubber to verify a segment and its indexes. If errors on the same segment continue but no corruption
     * is found, the segment is verified only once per minute.
     */
    public void suspect(Segment segment) {
        long nowNanos = context.clock().nanoTime();
        if (segment != lastSuspected || nowNanos - lastSuspectedNanos > SUSPECT_AGAIN_NANOS) {
            lastSuspected = segment;
            lastSuspectedNanos = nowNanos;
            suspect(segment.baseOffset(), segment.sizeBytes());
        }
    }

    /** Returns the segment whose log file or transaction index is named in the error, or null. */
    public @Nullable Segment segmentNamedBy(CorruptFileException error) {
        String name = error.path().substring(error.path().lastIndexOf('/') + 1);
        boolean isOfSegment = name.endsWith(LogFileNames.LOG) || name.endsWith(LogFileNames.TXN_INDEX);
        int number = isOfSegment ? segments.floor(LogFileNames.offsetOf(name)) : -1;
        return number < 0 ? null : segments.get(number);
    }

    /** Notifies the listener after an index rebuild, because the corrupt indexes may have stopped the log cleaner. */
    public void onIndexesRebuilt() {
        lastSuspected = null;
        onChanged.run();
    }

    /** Removes and returns the oldest verification request, or null if there is none. */
    public @Nullable Suspicion takeSuspicion() {
        return suspicions.isEmpty() ? null : suspicions.remove(0);
    }

    /**
     * Marks the records from {@code startOffset} to the end of a segment as missing, unless a known range already ends
     * there. The range may include batches that are present in the file but are not the expected batches.
     *
     * @param endOffset the base offset of the next segment, or the log end
     */
    public void addMissing(long startOffset, long endOffset, String problem) {
        Segment segment = segments.get(segments.floor(endOffset - 1));
        if (segment.corruption().ranges().stream().noneMatch(known -> known.endOffset() == endOffset)) {
            add(segment, new CorruptRange(startOffset, endOffset, segment.sizeBytes(), segment.sizeBytes(), problem));
        }
    }

    /** The offset below which a tiered partition's only replica had flushed records before it lost them; or 0. */
    public long usedBelow() {
        return usedBelow;
    }

    public void setUsedBelow(long offset) {
        usedBelow = offset;
    }

    /**
     * The first offset of the records just before the log start offset that a tiered partition's only replica has lost,
     * or -1 if the log starts for another reason.
     */
    public long lostFrom() {
        return lostBelow == log.logStartOffset() ? lostFrom : -1;
    }

    /** Records that the log start offset advances past lost records. Adjacent losses are merged. */
    public void onBeginningLost(long fromOffset, long toOffset) {
        lostFrom = fromOffset == lostBelow ? lostFrom : fromOffset;
        lostBelow = toOffset;
    }

    /** Whether the log may have lost records at its tail without the controller knowing yet. */
    public boolean isEndMissing() {
        return endMissing;
    }

    /** Records that the log may have lost its tail, if the log is {@linkplain LogKind#isRepairable repairable}. */
    public void addMissingEnd() {
        endMissing = log.kind().isRepairable();
        refresh();
    }

    /** Clears the missing-tail range once the controller knows about the loss or has no better replica. */
    public void removeMissingEnd() {
        if (endMissing && context.health().isOnline()) {
            endMissing = false;
            refresh();
        }
    }

    /**
     * Whether recovery has cut off the log's tail, and no other replica has shown yet that the tail held no
     * acknowledged records. Such a log is not known to be corrupt, so it has no range.
     */
    public boolean isEndUnverified() {
        return endUnverified;
    }

    /** Sets {@link #isEndUnverified} for a repairable log. Returns whether a marker file must be flushed. */
    public boolean markEndUnverified() {
        if (endUnverified || !log.kind().isRepairable()) {
            return false;
        }
        endUnverified = true;
        context.disk().open(log.directory() + "/" + LogFileNames.UNVERIFIED_END, OpenMode.CREATE).close();
        return true;
    }

    /** Clears {@link #isEndUnverified}. If a power failure restores the marker file, the check is only repeated. */
    public void onEndVerified() {
        if (!endUnverified) {
            return;
        }
        endUnverified = false;
        try {
            SmallFiles.deleteIfExists(context.disk(), log.directory() + "/" + LogFileNames.UNVERIFIED_END);
        } catch (DiskException e) {
            context.health().fail("deleting a marker file in " + log.directory(), e);
        }
    }

    /** Whether the entire log must be fetched again. The flag is cleared when the log becomes empty. */
    public boolean isOutdated() {
        return outdated;
    }

    /**
     * Sets whether the log is left over from an earlier replica assignment, or ends before a tombstone that has
     * expired. Such a log may have missed tombstones and transaction markers, so a single range covers all of its
     * records. No marker file is needed, because both conditions can be detected again.
     */
    public void setOutdated(boolean isOutdated) {
        if (outdated != isOutdated) {
            outdated = isOutdated;
            refresh();
        }
    }

    public void add(Segment segment, CorruptRange range) {
        context.probes().report(LOGGER,
                new RepairEvent.FoundCorruption(partition, range.startOffset(), range.endOffset(), range.details(),
                        segment.file().path()));
        context.probes().hit("log.corruption.found");
        segment.corruption().add(range);
        lastSuspected = null;
        refresh();
    }

    /** Removes a range whose bytes are valid again, because an operator has restored the file. */
    public void removeRestored(Segment segment, CorruptRange range) {
        segment.corruption().remove(range);
        refresh();
    }

    /** Removes a range that a {@code RangeRepair} has repaired, and notifies the listener. */
    public void removeRepaired(Segment segment, CorruptRange range) {
        segment.corruption().remove(range);
        onRepairEnded();
    }

    /**
     * Replaces a hole with the part that still has to be filled.
     *
     * @param before the segment that precedes the hole
     * @param owner the segment that tracks the remaining part, up to {@code endOffset}
     */
    public void shrinkHole(Segment before, CorruptRange hole, Segment owner, long endOffset) {
        before.corruption().remove(hole);
        owner.corruption().add(
                new CorruptRange(hole.startOffset(), endOffset, owner.sizeBytes(), owner.sizeBytes(), hole.problem()));
        refresh();
    }

    /** Removes the ranges and marker files of records that have been deleted or truncated since the last change. */
    public void removeDeleted() {
        if (!isEmpty()) {
            refresh();
        }
    }

    /** Updates the ranges and marker files after a truncation or a producer state replay. */
    public void onLogRebuilt() {
        refresh();
    }

    /** Accepts all holes as lost, and returns the log start offset advanced past any leading holes. */
    public long acceptHoles() {
        long startOffset = log.logStartOffset();
        for (CorruptRange range : ranges) {
            Segment segment = segmentOf(range);
            if (range.isHole() && segment != null) {
                context.probes().report(LOGGER, new RepairEvent.SkipsRange(partition, range.toString()));
                if (lostRecords == null) {
                    lostRecords = RepairEvent.LostRecords.describe("consumers skip " + range);
                }
                segment.corruption().remove(range);
                segment.forgetOffsets();
                boolean isAtStart = range.startOffset() <= startOffset && segment.sizeBytes() == 0;
                startOffset = isAtStart ? range.endOffset() : startOffset;
            }
        }
        refresh();
        return startOffset;
    }

    /**
     * Reports that the partition's only replica has lost records, unless a loss has already been reported.
     *
     * @param what the loss, as a clause
     */
    public void onRecordsLost(String what) {
        if (lostRecords == null) {
            lostRecords = RepairEvent.LostRecords.describe(what);
            context.probes().report(LOGGER, new RepairEvent.LostRecords(partition, what));
        }
    }

    /** Describes a loss since the log was loaded that no other replica can repair, and the remedy. */
    public Optional<String> lostRecords() {
        return Optional.ofNullable(lostRecords);
    }

    /** Whether the offset lies in a corrupt or missing range. */
    public boolean has(long offset) {
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.overlaps(offset, offset + 1));
    }

    /** Throws {@link CorruptFileException} if the given offsets overlap a corrupt or missing range. */
    public void checkReadable(long fromOffset, long toOffset) {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).overlaps(fromOffset, toOffset)) {
                throw new CorruptFileException(log.directory(), "cannot read " + ranges.get(i));
            }
        }
    }

    /**
     * The first offset of the oldest transaction whose outcome is unknown because of corruption, or
     * {@link Long#MAX_VALUE} if there is no such transaction.
     */
    public long firstUndecidedOffset() {
        return firstUndecidedOffset;
    }

    /** The offset after the last corrupt batch that may be missing from the producer state; 0 if there is none. */
    public long unreplayedEndOffset() {
        return unreplayedEndOffset;
    }

    /** Called when a {@code RangeRepair} ends. The listener is notified even if the range was not repaired. */
    public void onRepairEnded() {
        refresh();
        onChanged.run();
    }

    /** Records that corruption has prevented a hole from being filled, and asks the scrubber to locate it. */
    public void onFillFailed(CorruptRange hole, CorruptFileException cause) {
        unfillableHole = hole;
        suspect(cause);
    }

    public boolean hasFillFailed(CorruptRange hole) {
        return hole.equals(unfillableHole);
    }

    /** Returns the segment that contains a range, or null if the range no longer exists. */
    public @Nullable Segment segmentOf(CorruptRange range) {
        for (Segment segment : segments.all()) {
            if (segment.corruption().ranges().contains(range)) {
                return segment;
            }
        }
        return null;
    }

    /** Takes over the marker files that recovery has examined, and deletes the markers that are obsolete. */
    public void adoptMarkers(List<CorruptionMarker> found) {
        List<CorruptionMarker> all = new ArrayList<>(markers);
        found.stream().filter(marker -> !markers.contains(marker)).forEach(all::add);
        markers = all;
        refresh();
    }

    /**
     * Collects the ranges of all segments. If they have changed, updates the marker files and notifies the listener.
     */
    private void refresh() {
        List<CorruptRange> now = new ArrayList<>(0);
        List<CorruptionMarker> wanted = new ArrayList<>(0);
        firstUndecidedOffset = Long.MAX_VALUE;
        unreplayedEndOffset = 0;
        outdated &= log.logStartOffset() < log.logEndOffset();
        if (outdated) {
            now.add(new CorruptRange(log.logStartOffset(), log.logEndOffset(), 0, 0,
                    "the log is outdated"));
        }
        for (Segment segment : segments.all()) {
            for (CorruptRange range : segment.corruption().ranges()) {
                if (range.endOffset() > log.logStartOffset()) {
                    now.add(range);
                    wanted.add(markerOf(segment, range));
                    firstUndecidedOffset = Math.min(firstUndecidedOffset, segment.corruption().firstUndecidedOffset());
                    unreplayedEndOffset =
                            segment.corruption().isSkippedByReplay() ? range.endOffset() : unreplayedEndOffset;
                }
            }
        }
        if (endMissing) {
            now.add(new CorruptRange(log.logEndOffset(), Long.MAX_VALUE, 0, 0, "records may be missing from the end of"
                    + " the log"));
            wanted.add(CorruptionMarker.INCOMPLETE);
        }
        if (!now.equals(ranges) || !wanted.equals(markers)) {
            ranges = List.copyOf(now);
            replaceMarkers(wanted);
            onChanged.run();
        }
    }

    private static CorruptionMarker markerOf(Segment segment, CorruptRange range) {
        if (range.isHole() && range.startPosition() == segment.sizeBytes()) {
            return new CorruptionMarker(CorruptionMarker.Kind.MISSING, range.startOffset());
        }
        return new CorruptionMarker(segment.corruption().isSkippedByReplay() ? CorruptionMarker.Kind.UNREPLAYED
                : CorruptionMarker.Kind.CORRUPT, segment.baseOffset());
    }

    private void replaceMarkers(List<CorruptionMarker> wanted) {
        List<CorruptionMarker> former = markers;
        markers = wanted;
        if (log.isClosed() || !context.health().isOnline()) {
            return;
        }
        try {
            wanted.forEach(marker -> marker.put(context.disk(), log.directory()));
            former.stream().filter(marker -> !wanted.contains(marker))
                    .forEach(marker -> marker.remove(context.disk(), log.directory()));
            context.disk().flushDirectory(log.directory(), this::onMarkersFlushed);
        } catch (DiskException e) {
            onMarkersFlushed(e);
        }
    }

    private void onMarkersFlushed(@Nullable DiskException failure) {
        if (failure != null && !log.isClosed()) {
            context.health().fail("recording corruption in " + log.directory(), failure);
        }
    }
}
