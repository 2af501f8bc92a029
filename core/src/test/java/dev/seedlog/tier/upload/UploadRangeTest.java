package dev.seedlog.tier.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.tier.LocalTier;
import dev.seedlog.tier.bucket.RemoteSegment;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The choice of the next upload. */
class UploadRangeTest {
    private static final int SEGMENT_BYTES = 1_000;

    /** So many closed segments of ten records, after an offset. */
    private static List<LocalTier.Part> closed(long baseOffset, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new LocalTier.Part(baseOffset + 10L * number, SEGMENT_BYTES, 0, 0)).toList();
    }

    @Test
    void oneSegmentIsUploadedAtATimeUnlessManyWait() {
        RemoteSegments none = RemoteSegments.emptyAt(0);
        assertNull(UploadRange.next(none, closed(0, 0), offset -> true));
        assertEquals(new UploadRange(0, 10, 1_000), UploadRange.next(none, closed(0, 15), offset -> true));
        assertEquals(new UploadRange(0, 100, 10_000), UploadRange.next(none, closed(0, 80), offset -> true));
    }

    @Test
    void anUploadDoesNotEndWithAGap() {
        assertEquals(new UploadRange(0, 20, 2_000),
                UploadRange.next(RemoteSegments.emptyAt(0), closed(0, 3), offset -> offset > 10));
    }

    @Test
    void aManifestOfSmallSegmentsGrowsLogarithmically() {
        List<RemoteSegment> listed = new ArrayList<>();
        long endOffset = 0;
        for (int waiting = 1; endOffset < 10L * 5 * UploadRange.SMALL_SEGMENTS; waiting++) {
            UploadRange range = UploadRange.next(new RemoteSegments(0, listed, List.of()), closed(endOffset, waiting),
                    offset -> true);
            if (range != null) {
                endOffset = range.endOffset();
                listed.add(new RemoteSegment(new SegmentName(range.baseOffset(), endOffset, 0, 0, 0), endOffset,
                        range.expectedBytes(), 0, 0, 0, 0, ""));
                waiting = 0;
            }
        }
        assertTrue(listed.size() < 2.5 * UploadRange.SMALL_SEGMENTS, listed.size() + " segments");
    }
}
