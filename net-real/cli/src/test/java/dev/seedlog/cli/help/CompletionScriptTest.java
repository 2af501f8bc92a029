package dev.seedlog.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.cli.main.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script in a real bash. {@code ci/packaging/check-completion.py} types into bash and zsh on a terminal. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs bash")
class CompletionScriptTest {

    @TempDir
    static Path folder;

    @BeforeAll
    static void writeScript() throws IOException {
        Files.writeString(folder.resolve("script"),
                CompletionScript.of(SeedlogCommand.commandLine(Main.commands()).getCommandSpec(), "bash"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clu                          | cluster
            topic li                     | list
            topic list --js              | --json
            cluster -n 5 --se            | --secure
            cluster --nodes ""           | ''
            cluster --dir da             | -o default
            cluster --dir = da           | -o default
            start ser                    | -o default
            start --stop                 | ''
            start -o seedlog.fsync.a     | -o nospace seedlog.fsync.acks=
            start --override = num.parti | -o nospace num.partitions=
            completion ""                | bash zsh
            """)
    void completesTheLastWord(String words, String expected) throws IOException, InterruptedException {
        String session = "source ./script; compopt() { printf '%s ' \"$*\"; }; COMP_WORDS=(seedlog " + words + ");"
                + " COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _seedlog; echo \"${COMPREPLY[*]}\"";
        Process bash =
                new ProcessBuilder("bash", "-c", session).directory(folder.toFile()).redirectErrorStream(true).start();
        assertEquals(expected, new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        assertEquals(0, bash.waitFor());
    }
}
