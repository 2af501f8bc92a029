package dev.seedlog.sim.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.report.MemberNames;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class HighlightsTest {

    private static final String RETRY = "WARN retrying price-15";
    private static final String SUCCESS = "INFO sent price-15";

    private final Journal journal =
            new Journal(() -> 0, new CommittedRecords(() -> MetadataImage.EMPTY, () -> 0), new MemberNames(), null);

    @Test
    void aLongLoopOfRetriesLeavesSpaceForItsEnd() {
        assertEquals(List.of(RETRY, RETRY, SUCCESS), highlightsAfter(50));
        assertEquals(48, new Highlights(journal, "price-15 is late").omittedCount());
    }

    @Test
    void aShortHistoryKeepsEachRepetition() {
        assertEquals(List.of(RETRY, RETRY, RETRY, SUCCESS), highlightsAfter(3));
    }

    private List<String> highlightsAfter(int retries) {
        Collections.nCopies(retries, RETRY).forEach(text -> journal.add("relay", Kind.STEP, text, null));
        journal.add("relay", Kind.STEP, SUCCESS, null);
        return new Highlights(journal, "price-15 is late").lines().stream().map(Line::text).toList();
    }
}
