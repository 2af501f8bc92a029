package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {

    private static final List<String> KNOWN = List.of("start", "status", "storm", "sim", "log.retention.hours",
            "log.retention.ms", "log.retention.minutes");

    @ParameterizedTest
    @CsvSource({"strat, start", "stat, start", "statu, status", "simm, sim", "SIM, sim", "strom, storm",
        "log.retention.hour, log.retention.hours", "log_retention_ms, log.retention.ms",
        "log.retention.mins, log.retention.ms", "log.retention.minuts, log.retention.minutes"})
    void findsTheNameWithTheFewestEdits(String typed, String meant) {
        assertEquals("; did you mean '" + meant + "'?", Spelling.hint(typed, KNOWN));
    }

    @ParameterizedTest
    @CsvSource({"frobnicate", "stop", "''", "s", "log.cleanup.policy", "sim"})
    void suggestsNeitherADistantNameNorTheTypedOne(String typed) {
        assertEquals("", Spelling.hint(typed, KNOWN));
    }

    @Test
    void aHugeNameIsNotCompared() {
        assertEquals("", Spelling.hint("s".repeat(10_000_000), KNOWN));
    }
}
