package dev.seedlog.log;

import dev.seedlog.base.LateInit;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.event.RepairEvent;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.DamageMarker;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.DamagedRange;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that a log should have and lacks: at its start, in its middle, or at its end. The log serves the records
 * around them, and a read that reaches them fails. A replica repairs the first range by fetching at its start. A range
 * ends when it is overwritten ({@code RangeRepair}), truncated, or below the log start. {@link DamageMarker}s let the
 * next start find it again.
 *
 * <p>A log that has lost files may have lost its end, too, and cannot know how much. This {@linkplain #isEndMissing
 * last range} lasts until the controller knows of it. From then on, the replica merely lags.
 *
 * <p>Only a {@code SegmentVerification} decides that bytes are damaged. A reader that fails merely {@linkplain #suspect
 * suspects} them, and the {@code LogScrubber} verifies them at once.
 */
public final class DamagedRanges {

    private static final Logger LOGGER = LoggerFactory.getLogger(DamagedRanges.class);
    private static final int MAX_SUSPICIONS = 16;
    private static final long SUSPECT_AGAIN_NANOS = 60_000_000_000L;

    private final LogContext context;
    private final TopicPartition partition;
    private final SegmentList segments;
    @LateInit
    private LogView log;
    private List<DamagedRange> ranges = List.of();
    private List<DamageMarker> markers = List.of();
    private List<Suspicion> suspicions = List.of();
    private long firstUndecidedOffset = Long.MAX_VALUE;
    private @Nullable Segment lastSuspected;
    private long lastSuspectedNanos;
    private boolean overwriting;
    private boolean endMissing;
    private boolean outdated;
    private Runnable onSuspected = () -> {};
    private Runnable onChanged = () -> {};

    /** A part of the log to verify: {@code sizeBytes} from the batch with {@code offset} on. */
    record Suspicion(long offset, long sizeBytes) {
    }

    DamagedRanges(LogLocation location, SegmentList segments) {
        this.context = location.context();
        this.partition = location.partition();
        this.segments = segments;
    }

    /** Follows the log that owns these ranges from now on. */
    public void track(LogView owner) {
        log = owner;
    }

    void listen(Runnable suspected, Runnable changed) {
        onSuspected = suspected;
        onChanged = changed;
    }

    /** Whether no damage is known. */
    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Whether the log lacks nothing but damaged batches: it has no hole, and its producer state is complete. */
    public boolean hasOnlyDamagedBatches() {
        return markers.stream().allMatch(marker -> marker.kind() == DamageMarker.Kind.DAMAGED)
                && ranges.stream().noneMatch(DamagedRange::isHole);
    }

    /** The ranges, in ascending order. */
    public List<DamagedRange> all() {
        return ranges;
    }

    /** Has the batches at an offset and {@code sizeBytes} after them verified, because a reader has failed there. */
    public void suspect(long offset, long sizeBytes) {
        Suspicion suspicion = new Suspicion(offset, sizeBytes);
        if (log.kind().isRepairable() && suspicions.size() < MAX_SUSPICIONS && !suspicions.contains(suspicion)) {
            List<Suspicion> all = new ArrayList<>(suspicions);
            all.add(suspicion);
            suspicions = all;
            onSuspected.run();
        }
    }

    /** Has the segment verified whose file or index an error names, if it names one. */
    public void suspect(CorruptFileException error) {
        Segment segment = segmentNamedBy(error);
        if (segment != null) {
            suspect(segment);
        }
    }

    /** Has a segment and its indexes verified. Errors that go on without a finding cause one verification a minute. */
    void suspect(Segment segment) {
        long nowNanos = context.clock().nanoTime();
        if (segment != lastSuspected || nowNanos - lastSuspectedNanos > SUSPECT_AGAIN_NANOS) {
            lastSuspected = segment;
            lastSuspectedNanos = nowNanos;
            suspect(segment.baseOffset(), segment.sizeBytes());
        }
    }

    /** The segment whose file or index an error names. */
    public @Nullable Segment segmentNamedBy(CorruptFileException error) {
        String name = error.path().substring(error.path().lastIndexOf('/') + 1);
        boolean isOfSegment = name.endsWith(LogFileNames.LOG) || name.endsWith(LogFileNames.TXN_INDEX);
        int number = isOfSegment ? segments.floor(LogFileNames.offsetOf(name)) : -1;
        return number < 0 ? null : segments.get(number);
    }

    /** The indexes of a segment were rebuilt. The listener is notified, because they may have stopped the cleaner. */
    void onIndexesRebuilt() {
        lastSuspected = null;
        onChanged.run();
    }

    /** Removes and returns the oldest suspicion; null if there is none. */
    @Nullable Suspicion takeSuspicion() {
        return suspicions.isEmpty() ? null : suspicions.remove(0);
    }

    /**
     * Adds a hole that reaches to the end of a segment, unless there is one. It may cover the batches of the segment,
     * if they are not the right ones.
     *
     * @param endOffset the base offset of the next segment, or the log end
     */
    public void addMissing(long startOffset, long endOffset, String problem) {
        Segment segment = segments.get(segments.floor(endOffset - 1));
        if (segment.damage().ranges().stream().noneMatch(known -> known.endOffset() == endOffset)) {
            add(segment, new DamagedRange(startOffset, endOffset, segment.sizeBytes(), segment.sizeBytes(), problem));
        }
    }

    /** Whether the log may have fewer records than it had, and the controller may not know that yet. */
    public boolean isEndMissing() {
        return endMissing;
    }

    /** Adds the range after the log end, if the log is {@linkplain LogKind#isRepairable repairable}. */
    public void addMissingEnd() {
        endMissing = log.kind().isRepairable();
        refresh();
    }

    /** Removes the range after the log end, because the controller knows of it, or has no better replica. */
    public void removeMissingEnd() {
        if (endMissing && context.health().isOnline()) {
            endMissing = false;
            refresh();
        }
    }

    /** Whether all records must be fetched again. This ends when the log is empty. */
    public boolean isOutdated() {
        return outdated;
    }

    /**
     * Sets whether the log has outlived its assignment, so that it may have missed tombstones and markers which have
     * expired since. One range then covers all records. It has no marker, because the metadata has the evidence.
     */
    public void setOutdated(boolean isOutdated) {
        if (outdated != isOutdated) {
            outdated = isOutdated;
            refresh();
        }
    }

    void add(Segment segment, DamagedRange range) {
        context.probes().report(LOGGER,
                new RepairEvent.FoundDamage(partition, range.toString(), segment.file().path()));
        context.probes().hit("log.damage.found");
        segment.damage().add(range);
        lastSuspected = null;
        refresh();
    }

    /** Removes the holes, and returns the offset after those at the log start. */
    long acceptHoles() {
        long startOffset = log.logStartOffset();
        for (DamagedRange range : ranges) {
            Segment segment = segmentOf(range);
            if (range.isHole() && segment != null) {
                context.probes().report(LOGGER, new RepairEvent.SkipsRange(partition, range.toString()));
                segment.damage().remove(range);
                segment.forgetOffsets();
                boolean isAtStart = range.startOffset() <= startOffset && segment.sizeBytes() == 0;
                startOffset = isAtStart ? range.endOffset() : startOffset;
            }
        }
        refresh();
        return startOffset;
    }

    /** Whether a range has this offset. */
    boolean has(long offset) {
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.overlaps(offset, offset + 1));
    }

    /** Fails a read that would pass over damage between two offsets. */
    void checkReadable(long fromOffset, long toOffset) {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).overlaps(fromOffset, toOffset)) {
                throw new CorruptFileException(log.directory(), "cannot read " + ranges.get(i));
            }
        }
    }

    /** The start of the oldest transaction whose outcome the damage hides; {@link Long#MAX_VALUE} without one. */
    long firstUndecidedOffset() {
        return firstUndecidedOffset;
    }

    /** Notes the start of an overwrite; false if another one runs. */
    boolean beginOverwrite() {
        boolean isFirst = !overwriting;
        overwriting = true;
        return isFirst;
    }

    /** Whether an overwrite runs. */
    boolean isOverwriting() {
        return overwriting;
    }

    /** Notes the end of an overwrite. The listener is notified even if the range is still there. */
    void endOverwrite() {
        overwriting = false;
        refresh();
        onChanged.run();
    }

    /** The segment that has a range; null if the range is gone. */
    @Nullable Segment segmentOf(DamagedRange range) {
        for (Segment segment : segments.all()) {
            if (segment.damage().ranges().contains(range)) {
                return segment;
            }
        }
        return null;
    }

    /** Takes over the markers that recovery has found and examined. The next {@link #refresh} removes outdated ones. */
    public void markersFound(List<DamageMarker> found) {
        List<DamageMarker> all = new ArrayList<>(markers);
        found.stream().filter(marker -> !markers.contains(marker)).forEach(all::add);
        markers = all;
    }

    /** Updates the ranges and their markers, after a replay, a truncation or a move of the log start. */
    public void refresh() {
        List<DamagedRange> now = new ArrayList<>(0);
        List<DamageMarker> wanted = new ArrayList<>(0);
        firstUndecidedOffset = Long.MAX_VALUE;
        outdated &= log.logStartOffset() < log.logEndOffset();
        if (outdated) {
            now.add(new DamagedRange(log.logStartOffset(), log.logEndOffset(), 0, 0,
                    "the log is of an earlier assignment"));
        }
        for (Segment segment : segments.all()) {
            for (DamagedRange range : segment.damage().ranges()) {
                if (range.endOffset() > log.logStartOffset()) {
                    now.add(range);
                    wanted.add(markerOf(segment, range));
                    firstUndecidedOffset = Math.min(firstUndecidedOffset, segment.damage().firstUndecidedOffset());
                }
            }
        }
        if (endMissing) {
            now.add(new DamagedRange(log.logEndOffset(), Long.MAX_VALUE, 0, 0, "the log may have lost its end"));
            wanted.add(DamageMarker.INCOMPLETE);
        }
        if (!now.equals(ranges) || !wanted.equals(markers)) {
            ranges = List.copyOf(now);
            replaceMarkers(wanted);
            onChanged.run();
        }
    }

    private static DamageMarker markerOf(Segment segment, DamagedRange range) {
        if (range.isHole() && range.startPosition() == segment.sizeBytes()) {
            return new DamageMarker(DamageMarker.Kind.MISSING, range.startOffset());
        }
        return new DamageMarker(segment.damage().isSkippedByReplay() ? DamageMarker.Kind.UNREPLAYED
                : DamageMarker.Kind.DAMAGED, segment.baseOffset());
    }

    private void replaceMarkers(List<DamageMarker> wanted) {
        List<DamageMarker> former = markers;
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
            context.health().fail("marking the damage of " + log.directory(), failure);
        }
    }
}
