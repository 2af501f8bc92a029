package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Base64FlawTest {

    /** The launcher and the node check for the same versions. */
    @ParameterizedTest
    @CsvSource({"17, false", "17.0.5, false", "17.0.6, true", "17.0.21, true", "17.0.22, false", "20.0.2, true",
        "21, true", "21.0.13, true", "21.0.13.1, false", "21.0.14, false", "24, true", "25.0.5, true",
        "25.0.5.1, false", "26, false"})
    void detectsTheFlawInSomeJavaVersions(String version, boolean flawed) throws IOException, InterruptedException {
        assertEquals(flawed, Base64Flaw.isIn(Runtime.Version.parse(version)));
        Path launcher = Path.of("../../bin/seedlog").toAbsolutePath();
        String function = "eval \"$(sed -n '/^has_base64_flaw()/,/^}/p' '" + launcher + "')\"; java_version=" + version
                + "; java_major=${java_version%%.*}; if has_base64_flaw; then echo true; else echo false; fi";
        Process bash = new ProcessBuilder("bash", "-c", function).redirectErrorStream(true).start();
        assertEquals(flawed + "\n", new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        bash.waitFor();
    }
}
