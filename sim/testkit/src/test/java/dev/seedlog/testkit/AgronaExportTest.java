package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.AgronaAccess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster starts in a JVM without options. A JVM that cannot export the package names the option. */
@Timeout(120)
class AgronaExportTest {

    public static void main(String[] args) {
        SeedlogCluster.real().topics("orders").start().close();
    }

    @Test
    void aClusterStartsWithoutAnOptionAndWithoutAWarning() throws Exception {
        String output = runMain(0);
        assertFalse(output.contains("WARNING"), output);
    }

    @Test
    void aJvmWithoutTheReflectionFactoryPrintsTheLineForMaven() throws Exception {
        String output = runMain(1, "--limit-modules=java.se");
        assertTrue(output.contains("<argLine>" + AgronaAccess.JVM_FLAG + "</argLine>"), output);
    }

    private static String runMain(int expectedStatus, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(options));
        command.add(AgronaExportTest.class.getName());
        Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(expectedStatus, jvm.waitFor(), output);
        return output;
    }
}
