package dev.seedlog.sim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.cli.CapturedText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

    private final StringWriter written = new CapturedText();
    private final PrintWriter terminal = new PrintWriter(written);

    @Test
    void isErasedBeforeOtherLinesAndAtItsEnd() {
        ProgressLine line = new ProgressLine(terminal, () -> new ProgressLine.Status(0.25, "working"));
        line.draw();
        line.printAbove(() -> terminal.println("result"));
        line.close();
        line.draw();
        String generated = "[#####...............]  25%  TIME  working<erase>\r";
        assertEquals(generated + "<erase>result\n" + generated + "<erase>", written.toString()
                .replaceAll("\033\\[\\?7[hl]", "").replace("\033[K", "<erase>").replaceAll("[0-9]+:[0-9]+", "TIME"));
    }

    @Test
    void aPipeGetsOnlyTheOtherLines() {
        try (ProgressLine line = ProgressLine.start(terminal, () -> new ProgressLine.Status(0, "working"))) {
            line.printAbove(() -> terminal.println("result"));
        }
        assertEquals("result\n", written.toString());
    }

    @Test
    void seedsAreAsFarAsTheirNumberOrTheirTime() {
        assertEquals(0.25, SeedChoice.of(null, "1..8", null).partDone(2, Duration.ofHours(1).toNanos()));
        assertEquals(0.5, SeedChoice.of(null, "1..8", "2m").partDone(2, Duration.ofMinutes(1).toNanos()));
    }
}
