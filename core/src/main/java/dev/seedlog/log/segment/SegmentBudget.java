package dev.seedlog.log.segment;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the small segments of a shard's logs in a directory. A producer can make a log roll for each batch, by its
 * timestamps or by the settings of its topic. Each segment takes heap, also after a restart.
 */
final class SegmentBudget {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentBudget.class);
    /** The heap that a segment takes, with the paths of its files. */
    private static final int SEGMENT_BYTES = 2 * 1024;
    /** A segment of this size is worth its heap. */
    private static final int LARGE_SEGMENT_BYTES = 128 * 1024 * 1024;
    /** A compacted log needs an active segment and another one, however many segments other logs have. */
    private static final int MIN_SEGMENTS_OF_LOG = 2;

    private final long maxSegments;
    private final Clock clock;
    private final RepeatedEvents warnings = new RepeatedEvents(LOG::warn);
    private int segments;

    /** Creates the budget for segments that may take so much heap. */
    SegmentBudget(long heapBytes, Clock clock) {
        this.maxSegments = heapBytes / SEGMENT_BYTES;
        this.clock = clock;
    }

    /** Counts segments that were opened, or closed if the change is negative. */
    void addSegments(int change) {
        segments += change;
    }

    /** Whether an active segment of this size may roll now. */
    boolean admitsRoll(int sizeBytes, int segmentsOfLog) {
        if (segments < maxSegments || sizeBytes >= LARGE_SEGMENT_BYTES || segmentsOfLog <= MIN_SEGMENTS_OF_LOG) {
            return true;
        }
        warnings.add(clock.nanoTime(), "Small segments do not roll, because a shard has " + maxSegments
                + " segments in a log directory", "; lower the retention of topics, or raise the heap");
        return false;
    }
}
