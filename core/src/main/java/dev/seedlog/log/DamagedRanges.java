package dev.seedlog.log;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.file.DamageMarker;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.DamagedRange;
import dev.seedlog.log.segment.LogContext;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records that a loaded log should have and cannot read. The log serves the records around them, and a read that
 * reaches them fails. A range ends when it is overwritten ({@code RangeRepair}), truncated, or below the log start.
 * {@link DamageMarker}s let the next start find it again.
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
    private Supplier<String> directory;
    private LongSupplier logStartOffset;
    private BooleanSupplier closed = () -> false;
    private List<DamagedRange> ranges = List.of();
    private List<DamageMarker> markers = List.of();
    private List<Suspicion> suspicions = List.of();
    private long firstUndecidedOffset = Long.MAX_VALUE;
    private @Nullable Segment lastSuspected;
    private long lastSuspectedNanos;
    private boolean overwriting;
    private Runnable onSuspected = () -> {};
    private Runnable onChanged = () -> {};

    /** A part of the log to verify: {@code sizeBytes} from the batch with {@code offset} on. */
    record Suspicion(long offset, long sizeBytes) {
    }

    DamagedRanges(LogLocation location, SegmentList segments, LongSupplier logStartOffset) {
        this.context = location.context();
        this.partition = location.partition();
        this.segments = segments;
        this.directory = location::directory;
        this.logStartOffset = logStartOffset;
    }

    /** Follows the state of the log that owns these ranges from now on. */
    void track(Supplier<String> logDirectory, LongSupplier logStart, BooleanSupplier logClosed) {
        directory = logDirectory;
        logStartOffset = logStart;
        closed = logClosed;
    }

    void listen(Runnable suspected, Runnable changed) {
        onSuspected = suspected;
        onChanged = changed;
    }

    /** Whether no damage is known. */
    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** The ranges, in ascending order. */
    public List<DamagedRange> all() {
        return ranges;
    }

    /** Whether the log can have ranges. The metadata log must never run with a gap, and a copy is made again. */
    public boolean isTolerated() {
        return !partition.isMetadata() && !directory.get().endsWith(LogFileNames.FUTURE_DIRECTORY);
    }

    /** Has the batches at an offset and {@code sizeBytes} after them verified, because a reader has failed there. */
    public void suspect(long offset, long sizeBytes) {
        Suspicion suspicion = new Suspicion(offset, sizeBytes);
        if (isTolerated() && suspicions.size() < MAX_SUSPICIONS && !suspicions.contains(suspicion)) {
            List<Suspicion> all = new ArrayList<>(suspicions);
            all.add(suspicion);
            suspicions = all;
            onSuspected.run();
        }
    }

    /**
     * Has the segment verified that an error names, if it names one. Errors that go on without damage, as with a wrong
     * index, cause one verification a minute.
     */
    public void suspect(CorruptFileException error) {
        Segment segment = segmentNamedBy(error);
        long nowNanos = context.clock().nanoTime();
        if (segment != null && (segment != lastSuspected || nowNanos - lastSuspectedNanos > SUSPECT_AGAIN_NANOS)) {
            lastSuspected = segment;
            lastSuspectedNanos = nowNanos;
            suspect(segment.baseOffset(), segment.sizeBytes());
        }
    }

    /** The segment that an error names. */
    public @Nullable Segment segmentNamedBy(CorruptFileException error) {
        String name = error.path().substring(error.path().lastIndexOf('/') + 1);
        int number = name.endsWith(LogFileNames.LOG) ? segments.floor(LogFileNames.offsetOf(name)) : -1;
        return number < 0 ? null : segments.get(number);
    }

    /** Removes and returns the oldest suspicion; null if there is none. */
    @Nullable Suspicion takeSuspicion() {
        return suspicions.isEmpty() ? null : suspicions.remove(0);
    }

    /**
     * Adds a hole between two segments. Recovery calls it before it rebuilds the producer state.
     *
     * @param startOffset the end of the segment before the hole
     * @param endOffset the base offset of the segment after it
     */
    public void addMissing(long startOffset, long endOffset) {
        Segment before = segments.get(segments.floor(endOffset - 1));
        if (before.damage().ranges().stream().noneMatch(known -> known.endOffset() == endOffset)) {
            add(before, new DamagedRange(startOffset, endOffset, before.sizeBytes(), before.sizeBytes(),
                    "their segments are missing"));
        }
    }

    void add(Segment segment, DamagedRange range) {
        LOGGER.error("Partition {}: cannot read {} {} {}; they are fetched again if another replica has them",
                partition, range, range.isHole() ? "after" : "in", segment.file().path());
        context.probes().hit("log.damage.found");
        segment.damage().add(range);
        lastSuspected = null;
        refresh();
    }

    /** Gives up the records in holes, because the partition has no other replica. Readers skip them, as in Kafka. */
    public void acceptHoles() {
        for (DamagedRange range : ranges) {
            if (range.isHole()) {
                LOGGER.warn("Partition {}: no other replica has {}; readers skip them", partition, range);
                requireNonNull(segmentOf(range)).damage().remove(range);
            }
        }
        refresh();
    }

    /** Fails a read that would pass over damage between two offsets. */
    void checkReadable(long fromOffset, long toOffset) {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).overlaps(fromOffset, toOffset)) {
                throw new CorruptFileException(directory.get(), "cannot read " + ranges.get(i));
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
        for (Segment segment : segments.all()) {
            for (DamagedRange range : segment.damage().ranges()) {
                if (range.endOffset() > logStartOffset.getAsLong()) {
                    now.add(range);
                    wanted.add(markerOf(segment, range));
                    firstUndecidedOffset = Math.min(firstUndecidedOffset, segment.damage().firstUndecidedOffset());
                }
            }
        }
        if (!now.equals(ranges) || !wanted.equals(markers)) {
            ranges = List.copyOf(now);
            replaceMarkers(wanted);
            onChanged.run();
        }
    }

    private static DamageMarker markerOf(Segment segment, DamagedRange range) {
        if (range.isHole()) {
            return new DamageMarker(DamageMarker.Kind.MISSING, range.startOffset());
        }
        return new DamageMarker(segment.damage().isSkippedByReplay() ? DamageMarker.Kind.UNREPLAYED
                : DamageMarker.Kind.DAMAGED, segment.baseOffset());
    }

    private void replaceMarkers(List<DamageMarker> wanted) {
        List<DamageMarker> former = markers;
        markers = wanted;
        if (closed.getAsBoolean() || !context.health().isOnline()) {
            return;
        }
        try {
            wanted.forEach(marker -> marker.put(context.disk(), directory.get()));
            former.stream().filter(marker -> !wanted.contains(marker))
                    .forEach(marker -> marker.remove(context.disk(), directory.get()));
            context.disk().flushDirectory(directory.get(), this::onMarkersFlushed);
        } catch (DiskException e) {
            onMarkersFlushed(e);
        }
    }

    private void onMarkersFlushed(@Nullable DiskException failure) {
        if (failure != null && !closed.getAsBoolean()) {
            context.health().fail("marking the damage of " + directory.get(), failure);
        }
    }
}
