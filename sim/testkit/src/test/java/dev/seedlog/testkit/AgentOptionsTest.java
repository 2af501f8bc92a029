package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The tests of this module run without the agent. Those with it are in {@code sim/apps}. */
class AgentOptionsTest {

    @Test
    void aSimulationWithoutTheAgentNamesTheLineToAdd() {
        var thrown = assertThrows(IllegalStateException.class, () -> Simulator.named("test").run(sim -> {}));

        assertTrue(thrown.getMessage().contains("<argLine>"), thrown.getMessage());
    }

    @Test
    void theGuideHasTheSameLines() throws IOException {
        String guide = Files.readString(Path.of("../../specs/guides/test.md"));
        String version = Files.readString(Path.of("pom.xml")).split("</?version>")[1];

        assertTrue(guide.contains("<version>" + version + "</version>"), version);
        assertEquals(2, AgentOptions.advice(version).lines().filter(line -> line.contains("-javaagent"))
                .map(String::strip).filter(guide::contains).count());
    }
}
