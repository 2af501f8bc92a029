package dev.seedlog.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

/** Durations and points in time on the command line. */
class TimesTest {

    private static final long NOW_MS = 10_000_000;

    @ParameterizedTest
    @CsvSource({"-1h30m, 4600000", "-500ms, 9999500", "-7d, 0", "@1234, 1234", "1970-01-01T00:00:01Z, 1000",
        "1970-01-01T02:00+01:00, 3600000"})
    void aTimeIsParsed(String text, long expectedMs) {
        assertEquals(expectedMs, Times.timestampMs(text, NOW_MS));
    }

    @Test
    void aTimeWithoutAZoneIsLocal() {
        long midnightMs = LocalDate.of(2026, 12, 27).atStartOfDay(ZoneId.systemDefault()).toInstant().toEpochMilli();
        assertEquals(midnightMs, Times.timestampMs("2026-12-27", NOW_MS));
        assertEquals(midnightMs + 60_000, Times.timestampMs("2026-12-27T00:01", NOW_MS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "-5", "-1h5", "-1w", "-999999999999d", "1h", "@", "2026-13-01", "T"})
    void anythingElseIsRejected(String text) {
        assertThrows(TypeConversionException.class, () -> Times.timestampMs(text, NOW_MS));
    }
}
