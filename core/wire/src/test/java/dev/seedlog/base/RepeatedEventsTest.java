package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedEventsTest {

    private final List<String> lines = new ArrayList<>();
    private final RepeatedEvents events = new RepeatedEvents(lines::add);

    @Test
    void anEventIsLoggedOnceAMinuteWithItsRepetitions() {
        for (int i = 0; i < 3; i++) {
            events.add(i, "no login of x", " (port " + i + ")");
        }
        events.add(Nanos.ofSeconds(59), "no login of y", "");
        events.add(Nanos.ofSeconds(60), "no login of x", " (port 3)");
        assertEquals(List.of("no login of x (port 0)", "no login of y",
                "no login of x: 2 more times in the last minute", "no login of x (port 3)"), lines);
    }

    @Test
    void differentEventsAreLimitedToo() {
        for (int i = 0; i < RepeatedEvents.MAX_LINES + 5; i++) {
            events.add(0, "event " + i, "");
        }
        assertEquals(RepeatedEvents.MAX_LINES, lines.size());
        events.add(Nanos.ofSeconds(60), "event", "");
        assertEquals(List.of("5 other events like these in the last minute", "event"),
                lines.subList(RepeatedEvents.MAX_LINES, lines.size()));
    }
}
