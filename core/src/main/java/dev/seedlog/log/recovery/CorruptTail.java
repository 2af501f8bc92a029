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
 * Salvages valid batches from the tail of a log before recovery truncates it at an invalid batch or a missing segment.
 * The batches are quarantined under file names that both Kafka and Seedlog ignore ({@link LogFileNames#straySegment}).
 *
 * <p>{@link #advance} searches the tail incrementally. Batches in the segment that will be truncated are copied to a
 * separate file. Once that copy is durable, {@link #remove} quarantines or deletes each later segment.
 */
final class CorruptTail {

    private static final Logger LOGGER = LoggerFactory.getLogger(CorruptTail.class);

    private final RecoveringLog log;
    private final String ending;
    private final List<Segment> searched = new ArrayList<>();
    private final List<Segment> kept = new ArrayList<>();
    private final List<DiskFile> copies = new ArrayList<>(1);
    /**
     * The segment that contains both the log end and the start of the tail; null if the tail starts at a segment
     * boundary.
     */
    private final @Nullable Segment shared;
    private final int sharedPosition;
    private @Nullable BatchSearch search;
    private @Nullable SegmentTailCopy copy;
    private long quarantinedBytes;

    /**
     * Prepares to search the tail of a log.
     *
     * @param firstWhole the index of the first segment that lies entirely beyond the log end
     * @param shared the segment that the log ends in
     * @param sharedPosition the position of the log's end in its file
     */
    CorruptTail(RecoveringLog log, int firstWhole, @Nullable Segment shared, int sharedPosition) {
        this.log = log;
        this.shared = shared;
        this.sharedPosition = sharedPosition;
        this.ending = log.context.newStrayEnding(log.directory, "after-corruption");
        if (shared != null) {
            searched.add(shared);
        }
        searched.addAll(log.segments.all().subList(firstWhole, log.segments.size()));
    }

    /** Performs the next step of the search or copy, and returns true when both are complete. */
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
            quarantinedBytes += segment.sizeBytes();
            return;
        }
        String path = LogFileNames.file(log.directory, log.context.scan().batch().baseOffset(), LogFileNames.LOG);
        copy = new SegmentTailCopy(log.context.disk(), shared, requireNonNull(search).found(), path + ending);
        copies.add(copy.file());
    }

    private void copyOn() {
        if (requireNonNull(copy).advance()) {
            quarantinedBytes += copy.sizeBytes();
            copy = null;
        }
    }

    /** Returns the copies that are not durable yet. The caller must flush and close them before anything is removed. */
    List<DiskFile> takeCopies() {
        List<DiskFile> taken = List.copyOf(copies);
        copies.clear();
        return taken;
    }

    /** Removes a segment beyond the log end: quarantines it if it contains a valid batch, otherwise deletes it. */
    void remove(Segment segment) {
        if (kept.contains(segment)) {
            segment.quarantine(ending);
        } else {
            segment.delete();
        }
    }

    /** Closes the copies. */
    void close() {
        copies.forEach(DiskFile::close);
    }

    /** The total size of the quarantined files, or 0 if the tail contains no valid batch. */
    long quarantinedBytes() {
        return quarantinedBytes;
    }

    /** Logs where and why the log is truncated, and what was quarantined. */
    void announce(long endOffset, String problem) {
        if (quarantinedBytes > 0) {
            log.context.probes().hit("log.recovery.quarantined");
            log.context.probes().report(LOGGER,
                    new RecoveryEvent.QuarantinedTail(log.partition, log.directory, endOffset,
                            problem, quarantinedBytes, ending));
        } else {
            log.context.probes().report(LOGGER,
                    new RecoveryEvent.FoundTornTail(log.partition, log.directory, endOffset, problem));
        }
    }
}
