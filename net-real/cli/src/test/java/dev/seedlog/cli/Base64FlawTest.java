package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Base64FlawTest {

    @ParameterizedTest
    @CsvSource({"25, true", "25.0.5+8-LTS, true", "25.0.5.1, false", "25.0.5.1+1-LTS, false", "26, false"})
    void detectsTheFlawInSomeJavaVersions(String version, boolean flawed) {
        assertEquals(flawed, Base64Flaw.isIn(Runtime.Version.parse(version)));
    }
}
