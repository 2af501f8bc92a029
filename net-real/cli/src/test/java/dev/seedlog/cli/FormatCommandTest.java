package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class FormatCommandTest {

    @TempDir
    Path folder;

    private final StringWriter err = new CapturedText();
    private final StringWriter out = new CapturedText();
    private Path file;

    @BeforeEach
    void writeConfig() throws IOException {
        file = Files.write(folder.resolve("server.properties"), List.of("process.roles=controller", "node.id=2",
                "listeners=CONTROLLER://localhost:9093", "controller.listener.names=CONTROLLER",
                "controller.quorum.voters=1@localhost:19093,2@localhost:9093,3@localhost:29093"));
    }

    private int format(String... arguments) {
        return run(Stream.concat(Stream.of("format", "--config", file.toString()), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        CommandLine line = new CommandLine(new SeedlogCommand()).addSubcommand(new FormatCommand(Map.of()))
                .addSubcommand(new InfoCommand(Map.of())).addSubcommand(new RandomUuidCommand());
        line.setErr(new PrintWriter(err, true));
        line.setOut(new PrintWriter(out, true));
        return SeedlogCommand.execute(line, arguments);
    }

    @Test
    void oneOfSeveralVotersIsFormattedForItsCluster() throws IOException {
        Path data = folder.resolve("data");
        assertEquals(ExitStatus.OK, format("--cluster-id", "mine", "--dir", data.toString()), err.toString());
        assertTrue(Files.readString(data.resolve("meta.properties")).contains("cluster.id=mine"));
        assertTrue(Files.readString(data.resolve("meta.properties")).contains("node.id=2"));
        assertTrue(Files.exists(data.resolve("bootstrap.checkpoint")));
        assertEquals("formatted " + data + " for node 2 of cluster mine\n", out.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--cluster-id=", "--cluster-id ", "-t "})
    void aClusterIdMayLookLikeAnOption(String option) throws IOException {
        String id = "-gEHkBFHSCOKRN4OUjRlcA";
        Path data = folder.resolve("data");
        assertEquals(ExitStatus.OK, format(Stream.concat(Stream.of((option + id).split(" ")),
                Stream.of("--dir", data.toString())).toArray(String[]::new)), err.toString());
        assertTrue(Files.readString(data.resolve("meta.properties")).contains("cluster.id=" + id));
    }

    @Test
    void aFailedOfflineCommandIsAuditedWithItsReason() throws IOException {
        for (String cluster : List.of("first", "second")) {
            format("--cluster-id", cluster, "--dir", folder.resolve("data").toString(), "-o",
                    "seedlog.audit.log.dir=" + folder);
        }
        assertLinesMatch(List.of(".*OS:.*NODE:2.*SUCCESS.*", ".*FAILED.*already formatted.*"),
                Files.readAllLines(folder.resolve("changes.log")));
    }

    @Test
    void theFeaturesAreThoseOfTheReleaseUnlessTheyAreSet() throws IOException {
        long asNew = formattedSize("a");
        long withoutStreams = formattedSize("b", "--feature", "streams.version=0");

        assertTrue(withoutStreams < asNew, withoutStreams + " and " + asNew);
        assertEquals(formattedSize("c", "--feature", "streams.version=0", "--feature", "share.version=0"),
                formattedSize("e", "--release-version", "4.1"));
        assertEquals(asNew, formattedSize("d", "--release-version", "4.2"));
    }

    private long formattedSize(String name, String... arguments) throws IOException {
        Path data = folder.resolve(name);
        List<String> all = new ArrayList<>(List.of("--cluster-id", "mine", "--dir", data.toString()));
        all.addAll(List.of(arguments));
        assertEquals(ExitStatus.OK, format(all.toArray(String[]::new)), err.toString());
        return Files.size(data.resolve("bootstrap.checkpoint"));
    }

    @Test
    void rejectsAFormattedDirectory() throws IOException {
        Path data = folder.resolve("data");
        format("--cluster-id", "mine", "--dir", data.toString());
        String before = Files.readString(data.resolve("meta.properties"));
        assertEquals(ExitStatus.USAGE, format("--cluster-id", "mine", "--dir", data.toString()));
        assertTrue(err.toString().contains("is already formatted for cluster mine"), err.toString());
        assertEquals(ExitStatus.OK, format("--cluster-id", "mine", "--dir", data.toString(), "-g"));
        assertEquals(ExitStatus.USAGE, format("--cluster-id", "other", "--dir", data.toString(), "-g"));
        assertEquals(before, Files.readString(data.resolve("meta.properties")));
    }

    @Test
    void standaloneAddsTheVoterToADirectoryWithoutVoters() throws IOException {
        useBootstrapServers("localhost:19093,localhost:9093");
        Path data = folder.resolve("data");
        Path voters = data.resolve("__cluster_metadata-0/00000000000000000000-0000000000.checkpoint");
        assertEquals(ExitStatus.OK, format("--cluster-id", "mine", "--dir", data.toString()), err.toString());
        assertFalse(Files.exists(voters));
        assertEquals(ExitStatus.OK, format("--cluster-id", "mine", "--dir", data.toString(), "--standalone", "-g"));
        assertTrue(Files.exists(voters));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--cluster-id|", "--cluster-id|a b", "--cluster-id|mine|--standalone",
        "--cluster-id|mine|--release-version|2.8", "--cluster-id|mine|--feature|share.version=3",
        "--cluster-id|mine|--feature|eligible.leader.replicas.version"})
    void invalidUsageIsOneLine(String arguments) {
        String[] all = (arguments + "|--dir|" + folder.resolve("data")).split("\\|");
        assertEquals(ExitStatus.USAGE, format(all[0].isEmpty() ? new String[0] : all));
        assertEquals(1, err.toString().lines().count(), err.toString());
        assertTrue(err.toString().startsWith("seedlog format: "), err.toString());
    }

    @Test
    void initialControllersGiveTheMetadataDirectoryItsId() throws IOException {
        useBootstrapServers("localhost:19093,localhost:9093");
        assertEquals(ExitStatus.OK, format("-t", "mine", "-d", folder.resolve("data").toString(), "-I",
                "1@[::1]:19093:MvDxzVmcRsaTz33bUuRU6A, 2@localhost:9093:JEXY6aqzQY-32P5TStzaFg,", "-f",
                "kraft.version=1"), err.toString());
        assertTrue(Files.readString(folder.resolve("data/meta.properties")).contains("id=JEXY6aqzQY-32P5TStzaFg"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-I|", "-I|,", "-I|2@localhost:9093", "-I|2@localhost:9093:AAAAAAAAAAAAAAAAAAAAAA",
        "-I|2@a:1:MvDxzVmcRsaTz33bUuRU6A,2@b:1:JEXY6aqzQY-32P5TStzaFg", "-s|-N",
        "-s|-r|3.4|-S|SCRAM-SHA-256=[name=a,password=b]"})
    void invalidOptionsCreateNothing(String arguments) throws IOException {
        useBootstrapServers("localhost:19093,localhost:9093");
        assertEquals(ExitStatus.USAGE, format((arguments + "|-t|mine|-d|" + folder.resolve("data")).split("\\|")));
        assertEquals(1, err.toString().lines().count(), err.toString());
        assertFalse(Files.exists(folder.resolve("data")));
    }

    @Test
    void aControllerThatKnowsNoOtherBootstrapsAClusterOnlyWithStandalone() throws IOException {
        useBootstrapServers("localhost:9093");
        String data = folder.resolve("data").toString();
        assertEquals(ExitStatus.USAGE, format("-t", "mine", "-d", data, "-N"));
        assertTrue(err.toString().contains("use --standalone"), err.toString());
        assertEquals(ExitStatus.OK, format("-t", "mine", "-d", data, "-s", "-o", "listeners=CONTROLLER://:9093"));
    }

    @Test
    void missingDirectoriesAreCreatedOnlyForANewNode() {
        String metadata = "metadata.log.dir=" + folder.resolve("new/metadata");
        String logs = "log.dirs=" + folder.resolve("new/logs");
        assertEquals(ExitStatus.OK, format("-t", "mine", "-N", "-o", metadata, "-o", logs), err.toString());

        assertEquals(ExitStatus.OK, format("-t", "mine", "-g", "-o", metadata, "-o", logs + "," + folder + "/lost"));
        assertTrue(err.toString().contains("lost' of log.dirs does not exist"), err.toString());
        assertFalse(Files.exists(folder.resolve("lost")));
    }

    @Test
    void infoReportsWhetherTheDirectoriesAreFormatted() {
        String data = folder.resolve("data").toString();
        assertEquals(ExitStatus.VIOLATION, run("info", "-c", file.toString(), "-d", data));
        assertEquals("Found problem:\n  " + data + " does not exist\n\n", out.toString());

        assertEquals(ExitStatus.OK, run("random-uuid"));
        String id = Uuid.parse(out.toString().strip()).toString();
        format("-t", id, "-d", data);
        assertEquals(ExitStatus.OK, run("info", "-c", file.toString(), "-d", data));
        assertLinesMatch(List.of("Found log directory:", "  " + data, "",
                "Found metadata: \\{cluster.id=" + id + ", directory.id=.{22}, node.id=2, version=1}", ""),
                out.toString().lines().toList());

        assertEquals(ExitStatus.VIOLATION, run("info", "-c", file.toString(), "-d", data, "-o", "node.id=1"));
        assertTrue(out.toString().contains("belongs to node 2"), out.toString());
    }

    private void useBootstrapServers(String servers) throws IOException {
        file = Files.write(folder.resolve("dynamic.properties"), List.of("process.roles=controller", "node.id=2",
                "listeners=CONTROLLER://localhost:9093", "controller.listener.names=CONTROLLER",
                "controller.quorum.bootstrap.servers=" + servers));
    }
}
