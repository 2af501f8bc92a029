package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No test starts a node except through {@code ClusterDriver}, or through a run of the simulator. Another harness would
 * run without the oracle. The rule reads sources, because the tests of other modules need not be compiled.
 */
class NodesStartInAClusterTest {

    private static final Pattern CREATES_A_NODE = Pattern.compile("new\\s+(?:[\\w.]+\\.)?BrokerProgram\\s*\\("
            + "|BrokerProgram::new|SeedlogNodes\\(\\)\\s*(?:\\.|::)create"
            + "|new\\s+ServerCluster\\([^;]*SeedlogNodes");

    @TempDir
    Path folder;

    /** The names of the sources that create the program of a node. */
    private static List<String> startingNodes(List<Path> sources) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path source : sources) {
            if (CREATES_A_NODE.matcher(Files.readString(source)).find()) {
                found.add(source.getFileName().toString());
            }
        }
        return found;
    }

    @Test
    void noTestStartsANodeByItself() throws IOException {
        List<Path> tests = Project.files().stream()
                .filter(file -> file.toString().contains("/src/test/") && file.toString().endsWith(".java"))
                .filter(file -> !file.endsWith(getClass().getSimpleName() + ".java")).toList();
        assertTrue(tests.stream().anyMatch(file -> file.endsWith("SimulatedClusterTest.java")), "no tests were found");
        assertEquals(List.of(), startingNodes(tests),
                "start nodes with ClusterDriver.simulated(seed) or ClusterDriver.real()");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "machine.start(1, new BrokerProgram(config, codecs));",
        "RealNode.start(options, new dev.seedlog.node.BrokerProgram(config, codecs), listener);",
        "start(BrokerProgram::new);",
        "machine.start(1, new SeedlogNodes().create(settings, observer));",
        "new ServerCluster(world,\n new SeedlogNodes(), plan, totals).start();",
    })
    void aTestThatStartsANodeByItselfIsRejected(String statement) throws IOException {
        assertEquals(List.of("BadTest.java"), startingNodes(List.of(write("BadTest", statement))));
    }

    @Test
    void aTestThatUsesAClusterIsAccepted() throws IOException {
        assertEquals(List.of(), startingNodes(List.of(write("GoodTest", "ClusterDriver.simulated(1).start();"))));
    }

    private Path write(String name, String statement) {
        return new Snippets(folder).write("p." + name, "class " + name + " { void test() { " + statement + " } }");
    }
}
