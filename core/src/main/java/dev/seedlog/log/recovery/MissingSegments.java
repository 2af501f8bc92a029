package dev.seedlog.log.recovery;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.log.segment.Segment;
import dev.seedlog.log.segment.SegmentSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the segments that have vanished from a log, or have lost batches. The log start offset or the {@link Inventory}
 * shows them, and so does a gap between two segments that neither a compaction nor a power failure explains.
 */
final class MissingSegments {

    /** The problem of a hole between two segments. */
    static final String PROBLEM = "their segments are missing or too short";

    private static final Logger LOGGER = LoggerFactory.getLogger(MissingSegments.class);

    private final LogDraft log;
    private final MissingRecords missing;
    private final TreeSet<Long> expected = new TreeSet<>();
    private final List<Segment> unconfirmed = new ArrayList<>(0);
    private final RecoveryHints hints;
    private long expectedStart = Long.MAX_VALUE;

    MissingSegments(LogDraft log, RecoveryHints hints, MissingRecords missing) {
        this.hints = hints;
        this.log = log;
        this.missing = missing;
    }

    /** Notes that a segment should begin at this offset. */
    void expect(long baseOffset) {
        expected.add(baseOffset);
    }

    /** Notes a segment that has not matched a summary, so that its end must be compared with the next segment. */
    void onUnconfirmed(Segment segment) {
        if (log.kind.isRepairable()) {
            unconfirmed.add(segment);
        }
    }

    /** The offset below which a gap between two segments has a reason. */
    long gapsBelow() {
        return log.inventory != null ? log.gapsBelow : log.config.compacts() ? Long.MAX_VALUE : hints.gapsBelow();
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
            log.damage.addMissing(expectedStart, firstOffset, PROBLEM);
        }
    }

    /**
     * Compares the expected segments with those of the log, once its end is known.
     *
     * @throws CorruptFileException if the log is a copy that lacks one
     */
    void check() {
        unconfirmed.forEach(this::checkBatches);
        unconfirmed.clear();
        long checkedUpTo = 0;
        for (Long base = expected.pollFirst(); base != null; base = expected.pollFirst()) {
            int before = log.segments.floor(base);
            if (base < checkedUpTo || before < 0 || log.segments.hasBase(base)) {
                continue;
            }
            boolean isLast = before == log.segments.size() - 1;
            checkedUpTo = isLast ? Long.MAX_VALUE : log.segments.get(before + 1).baseOffset();
            if (isLast && base >= Math.max(log.logEndOffset, log.logStartOffset)) {
                log.context.probes().report(LOGGER,
                        new RecoveryEvent.FoundEndMissing(log.partition, log.directory, log.logEndOffset, base));
                missing.found(Loss.Finding.VANISHED);
            } else if (!isLast && checkedUpTo > log.logStartOffset) {
                long endBefore = log.segments.get(before).readNextOffset();
                onHole(endBefore < 0 ? base : endBefore, checkedUpTo, PROBLEM);
            }
        }
    }

    /** Compares a closed segment with the next one. Where gaps have a reason, only its summary shows a loss. */
    private void checkBatches(Segment segment) {
        int number = log.segments.floor(segment.baseOffset());
        if (number < 0 || log.segments.get(number) != segment || segment == log.segments.active()) {
            return;
        }
        long nextBase = log.segments.get(number + 1).baseOffset();
        SegmentSummary summary = log.summaryOf(segment);
        if (nextBase <= log.logStartOffset) {
            return;
        }
        if (!segment.damage().ranges().isEmpty()) {
            // A file that ends inside a batch shows as damage, but it has lost records like one with a hole.
            if (summary != null && segment.sizeBytes() < summary.sizeBytes()) {
                missing.found(Loss.Finding.VANISHED);
            }
        } else if (segment.baseOffset() < log.gapsBelow && summary != null
                && segment.baseOffset() < requireNonNull(log.inventory).lastBaseOffset()
                && segment.contradicts(summary)) {
            onHole(segment.baseOffset(), nextBase, "the segment has other batches than it had");
        } else if (nextBase > gapsBelow() && segment.readNextOffset() >= 0) {
            onHole(segment.readNextOffset(), nextBase, PROBLEM);
        }
    }

    private void onHole(long startOffset, long endOffset, String problem) {
        if (startOffset >= endOffset) {
            return;
        }
        if (!log.kind.isRepairable()) {
            throw new CorruptFileException(log.directory, "the segment at offset " + startOffset + " is missing");
        }
        log.context.probes().hit("log.recovery.hole");
        missing.found(Loss.Finding.VANISHED);
        log.damage.addMissing(startOffset, endOffset, problem);
    }
}
