package dev.seedlog.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.main.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class SeedlogCommandTest {

    private final StringWriter err = new CapturedText();
    private final StringWriter out = new CapturedText();

    @Test
    void theOverviewListsTheCommands() {
        assertEquals(ExitStatus.OK, execute("--help"));
        assertTrue(out.toString().contains("start"), out.toString());
    }

    @Test
    void aCommandThatDoesNotExistIsNamed() {
        assertEquals(ExitStatus.USAGE, execute("frobnicate"));
        assertEquals("seedlog: there is no command 'frobnicate' ('seedlog --help' shows the usage)\n", err.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "strat | seedlog: there is no command 'strat'; did you mean 'start'? (",
        "clus | seedlog: there is no command 'clus'; did you mean 'cluster'? (",
        "topic lsit | seedlog topic: there is no command 'lsit'; did you mean 'list'? (",
        "help topic lsit | seedlog topic: there is no command 'lsit'; did you mean 'list'? (",
        "start --overide=a=b | seedlog start: there is no option '--overide'; did you mean '--override'? (",
        "start --stop-when | seedlog start: there is no option '--stop-when' (",
        "group lag billing | seedlog group: there is no command 'lag'; did you mean 'describe'? (",
        "consume t --from-beginning | seedlog consume: there is no option '--from-beginning'; did you mean '--from s",
        "config set orders a=b | seedlog config set: 'orders' is not KEY=VALUE; a topic is named with --topic",
        "topic consume t | seedlog topic: there is no command 'consume'; did you mean 'seedlog consume'? (",
        "topic --create --topic t | seedlog topic: there is no option '--create'; did you mean 'create'? (",
        "group --reset-offsets | seedlog group: there is no option '--reset-offsets'; did you mean 'seek'? (",
        "topic --brokers b:1 list | seedlog topic: there is no option '--brokers'; options follow the command",
        "cluster info | seedlog cluster: the argument 'info' is not expected; did you mean 'seedlog status'? (",
        "consume --topic | seedlog consume: Missing required parameter: 'TOPIC' (",
        "group | seedlog group: specify one of list, describe, seek, delete (",
        "cluster 3 | seedlog cluster: the argument '3' is not expected ("})
    void suggestsWhatWasProbablyMeant(String arguments, String error) {
        assertEquals(ExitStatus.USAGE, execute(arguments.split(" ")));
        assertTrue(err.toString().startsWith(error), err.toString());
    }

    @Test
    void helpDescribesACommandAtAnyDepth() {
        assertEquals(ExitStatus.OK, execute("help", "topic", "list"));
        assertTrue(out.toString().startsWith("Usage: seedlog topic list "), out.toString());
    }

    @Test
    void withoutACommandTheCommandsAreListedInSections() {
        assertEquals(ExitStatus.OK, execute());
        assertTrue(out.toString().matches("(?s).*\nRun:\n  start .*\nTopics and records:\n  topic .*"
                + "\nOther commands:\n  completion .*"), out.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "version"})
    void theVersionHasTheCommitOrUnknown(String spelling) {
        assertEquals(ExitStatus.OK, execute(spelling));
        assertTrue(out.toString().matches("seedlog [0-9].* \\(commit ([0-9a-f]{40}|unknown)(, with changes)?\\)\n"),
                out.toString());
    }

    private int execute(String... arguments) {
        CommandLine line = SeedlogCommand.commandLine(Main.commands(), arguments);
        line.setErr(new PrintWriter(err, true));
        line.setOut(new PrintWriter(out, true));
        return SeedlogCommand.execute(line, arguments);
    }
}
