package dev.seedlog.log.recovery;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DiskFile;
import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.segment.BatchSearch;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentTailCopy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a log after a damaged batch or a missing segment. Recovery truncates the log there; valid batches in
 * this part are set aside first, under names that Kafka and Seedlog ignore ({@link LogFileNames#straySegment}).
 *
 * <p>{@link #advance} finds them in slices and copies those that share a file with the log's last valid batch. When the
 * copies are durable, {@link #remove} takes the segments after it out of the log.
 */
final class DamagedTail {

    private static final Logger LOGGER = LoggerFactory.getLogger(DamagedTail.class);

    private final LogDraft log;
    private final String ending;
    private final List<Segment> searched = new ArrayList<>();
    private final List<Segment> kept = new ArrayList<>();
    private final List<DiskFile> copies = new ArrayList<>(1);
    /** The segment that the log ends in, or null if it ends where a segment begins. */
    private final @Nullable Segment shared;
    private final int sharedPosition;
    private @Nullable BatchSearch search;
    private @Nullable SegmentTailCopy copy;
    private long setAsideBytes;

    /**
     * Creates a tail that is not searched yet.
     *
     * @param firstWhole the number of the first segment that is completely after the log's end
     * @param shared the segment that the log ends in
     * @param sharedPosition the position of the log's end in its file
     */
    DamagedTail(LogDraft log, int firstWhole, @Nullable Segment shared, int sharedPosition) {
        this.log = log;
        this.shared = shared;
        this.sharedPosition = sharedPosition;
        this.ending = log.context.newStrayEnding(log.directory, "after-damage");
        if (shared != null) {
            searched.add(shared);
        }
        searched.addAll(log.segments.all().subList(firstWhole, log.segments.size()));
    }

    /** Does a part of the search, or of a copy; true if all is complete. */
    boolean advance() {
        if (copy != null) {
            copyOn();
            return false;
        }
        if (searched.isEmpty()) {
            return true;
        }
        Segment segment = searched.get(0);
        if (search == null) {
            search = new BatchSearch(log.context.scan(), segment, segment == shared ? sharedPosition : 0);
        }
        if (search.advance()) {
            if (search.found() != BatchSearch.NONE) {
                keep(segment);
            }
            search = null;
            searched.remove(0);
        }
        return false;
    }

    private void keep(Segment segment) {
        if (segment != shared) {
            kept.add(segment);
            setAsideBytes += segment.sizeBytes();
            return;
        }
        String path = LogFileNames.file(log.directory, log.context.scan().batch().baseOffset(), LogFileNames.LOG);
        copy = new SegmentTailCopy(log.context.disk(), shared, requireNonNull(search).found(), path + ending);
        copies.add(copy.file());
    }

    private void copyOn() {
        if (requireNonNull(copy).advance()) {
            setAsideBytes += copy.sizeBytes();
            copy = null;
        }
    }

    /** Returns the copies that are not durable yet. The caller must flush and close them before anything is removed. */
    List<DiskFile> takeCopies() {
        List<DiskFile> taken = List.copyOf(copies);
        copies.clear();
        return taken;
    }

    /** Removes a segment after the log's end. It is set aside if it has a valid batch, and otherwise deleted. */
    void remove(Segment segment) {
        if (kept.contains(segment)) {
            segment.setAside(ending);
        } else {
            segment.delete();
        }
    }

    /** Closes the copies. */
    void close() {
        copies.forEach(DiskFile::close);
    }

    /** The size of the files that are set aside; 0 if no batch after the log's end is valid. */
    long setAsideBytes() {
        return setAsideBytes;
    }

    /** Logs where and why the log ends, and what is set aside. */
    void announce(long endOffset, String problem) {
        if (setAsideBytes > 0) {
            log.context.probes().hit("log.recovery.set-aside");
            log.context.probes().report(LOGGER, new RecoveryEvent.SetAsideTail(log.partition, log.directory, endOffset,
                    problem, setAsideBytes, ending));
        } else {
            log.context.probes().report(LOGGER,
                    new RecoveryEvent.FoundTornTail(log.partition, log.directory, endOffset, problem));
        }
    }
}
