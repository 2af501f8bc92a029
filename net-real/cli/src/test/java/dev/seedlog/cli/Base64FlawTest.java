package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Base64FlawTest {

    @ParameterizedTest
    @CsvSource({"17, false", "17.0.5, false", "17.0.6, true", "17.0.21, true", "17.0.22, false", "20.0.2, true",
        "21, true", "21.0.13, true", "21.0.13.1, false", "21.0.14, false", "24, true", "25.0.5, true",
        "25.0.5.1, false", "26, false"})
    void detectsTheFlawInSomeJavaVersions(String version, boolean flawed) {
        assertEquals(flawed, Base64Flaw.isIn(Runtime.Version.parse(version)));
    }
}
