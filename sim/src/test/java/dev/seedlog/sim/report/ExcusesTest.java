package dev.seedlog.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.histories.Excuse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An excuse must not outlive its reason. */
class ExcusesTest {
    @Test
    void everyKnownIssueIsStillListed() throws IOException {
        String issues = Files.readString(Path.of("../specs/reference/known-issues.md"))
                .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1");

        assertEquals(List.of(), Totals.EXCUSES.stream()
                .filter(excuse -> excuse.reason().kind() == Excuse.Kind.KNOWN_ISSUE)
                .filter(excuse -> !issues.contains("- **" + excuse.reason().text())).toList());
    }

    @Test
    void namesAreUnique() {
        assertEquals(Totals.EXCUSES.size(), Totals.EXCUSES.stream().map(Excuse::id).distinct().count());
    }
}
