package dev.seedlog.log.recovery;

import dev.seedlog.log.SegmentManifest;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.segment.Segment;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the segments that have vanished from a log. The log start offset or the {@link SegmentManifest} names them, and
 * so does a gap between two checked segments that neither a compaction nor a power failure explains.
 */
final class MissingSegments {

    private static final Logger LOGGER = LoggerFactory.getLogger(MissingSegments.class);

    private final LogDraft log;
    private final MissingRecords missing;
    private final TreeSet<Long> expected = new TreeSet<>();
    private long expectedStart = Long.MAX_VALUE;

    MissingSegments(LogDraft log, MissingRecords missing) {
        this.log = log;
        this.missing = missing;
    }

    /** Notes that a segment should begin at this offset. */
    void expect(long baseOffset) {
        expected.add(baseOffset);
    }

    /** Notes that the log should begin at this offset, before its first segment. Only a repair brings that back. */
    void expectFirst(long startOffset) {
        expectedStart = log.kind.isRepairable() ? startOffset : Long.MAX_VALUE;
    }

    /** The offset where the first segment should begin. */
    long startOffset() {
        return Math.min(expectedStart, log.segments.first().baseOffset());
    }

    /** Adds the hole before the first segment, if there is one. An empty segment without files stands for it. */
    void addHoleAtStart() {
        long firstOffset = log.segments.first().baseOffset();
        if (expectedStart < firstOffset) {
            log.segments.addFirst(Segment.missing(log.context, log.directory, expectedStart, log.config));
            log.damage.addMissing(expectedStart, firstOffset);
        }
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
        if (!log.kind.isRepairable()) {
            throw new CorruptFileException(log.directory, "the segment at offset " + startOffset + " is missing");
        }
        log.context.probes().hit("log.recovery.hole");
        missing.vanished();
        log.damage.addMissing(startOffset, endOffset);
    }
}
