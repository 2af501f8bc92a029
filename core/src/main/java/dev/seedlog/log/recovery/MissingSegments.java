package dev.seedlog.log.recovery;

import dev.seedlog.log.SegmentManifest;
import dev.seedlog.log.file.CorruptFileException;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the segments that have vanished from the middle or the end of a log. The {@link SegmentManifest} names them,
 * and so does a gap between two checked segments that neither a compaction nor a power failure explains.
 */
final class MissingSegments {

    private static final Logger LOGGER = LoggerFactory.getLogger(MissingSegments.class);

    private final LogDraft log;
    private final MissingRecords missing;
    private final TreeSet<Long> expected = new TreeSet<>();

    MissingSegments(LogDraft log, MissingRecords missing) {
        this.log = log;
        this.missing = missing;
    }

    /** Notes that a segment should begin at this offset. */
    void expect(long baseOffset) {
        expected.add(baseOffset);
    }

    /**
     * Compares the expected segments with those of the log, once its end is known.
     *
     * @throws CorruptFileException if the log is a copy that lacks one
     */
    void check() {
        long checkedUpTo = 0;
        for (Long base = expected.pollFirst(); base != null; base = expected.pollFirst()) {
            int before = log.segments.floor(base);
            if (base < checkedUpTo || before < 0 || log.segments.hasBase(base)) {
                continue;
            }
            boolean isLast = before == log.segments.size() - 1;
            checkedUpTo = isLast ? Long.MAX_VALUE : log.segments.get(before + 1).baseOffset();
            if (isLast && base >= Math.max(log.logEndOffset, log.logStartOffset)) {
                LOGGER.warn("Log {} ends at offset {}; its segment at offset {} is missing", log.directory,
                        log.logEndOffset, base);
                missing.vanished();
            } else if (!isLast && checkedUpTo > log.logStartOffset) {
                long endBefore = log.segments.get(before).readNextOffset();
                onHole(endBefore < 0 ? base : endBefore, checkedUpTo);
            }
        }
    }

    private void onHole(long startOffset, long endOffset) {
        if (startOffset >= endOffset) {
            return;
        }
        if (!log.damage.isTolerated()) {
            throw new CorruptFileException(log.directory, "the segment at offset " + startOffset + " is missing");
        }
        log.context.probes().hit("log.recovery.hole");
        missing.vanished();
        log.damage.addMissing(startOffset, endOffset);
    }
}
