package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.PropertiesParser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Other users and other hosts cannot get around the ACLs of a node with the default configuration. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class DataPermissionsTest {

    @TempDir
    Path folder;

    /** Formats a new directory, and expects these modes without the bits of the test's umask. */
    private void assertModes(String ofDirectories, String ofFiles, String... overrides) throws IOException {
        Set<PosixFilePermission> unmasked = Files.getPosixFilePermissions(Files.createDirectory(folder.resolve("any")));
        Path data = folder.resolve("data");
        List<String> arguments = new ArrayList<>(List.of("format", "--standalone", "--cluster-id", "mine", "--dir",
                data.toString()));
        for (String override : overrides) {
            arguments.addAll(List.of("--override", override));
        }
        StringWriter output = new StringWriter();
        CommandLine line = new CommandLine(new SeedlogCommand()).addSubcommand(new FormatCommand(Map.of()))
                .setErr(new PrintWriter(output, true)).setOut(new PrintWriter(output, true));
        assertEquals(ExitStatus.OK, SeedlogCommand.execute(line, arguments.toArray(String[]::new)), output.toString());
        assertTrue(Files.isDirectory(data.resolve("__cluster_metadata-0")));
        try (Stream<Path> all = Files.walk(data)) {
            for (Path path : all.toList()) {
                Set<PosixFilePermission> expected =
                        PosixFilePermissions.fromString(Files.isDirectory(path) ? ofDirectories : ofFiles);
                expected.retainAll(unmasked);
                assertEquals(expected, Files.getPosixFilePermissions(path), path.toString());
            }
        }
    }

    @Test
    void onlyTheOwnerMayReadNewData() throws IOException {
        assertModes("rwx------", "rw-------");
    }

    @Test
    void theGroupMayReadIfConfigured() throws IOException {
        assertModes("rwxr-x---", "rw-r-----", "seedlog.file.access=group");
    }

    @Test
    void theUmaskDecidesIfConfigured() throws IOException {
        assertModes("rwxrwxrwx", "rw-rw-rw-", "seedlog.file.access=umask");
    }

    @Test
    void theBundledConfigurationOnlyListensOnItsOwnHost() throws IOException {
        Path file = Path.of("src/main/dist/conf/server.properties");
        assertEquals(List.of("PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"),
                PropertiesParser.parse(Files.readString(file), file.toString()).stream()
                        .filter(entry -> entry.name().equals("listeners")).map(entry -> entry.value()).toList());
    }
}
