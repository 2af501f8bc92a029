package dev.seedlog.specs.reference;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.help.HelpPage;
import dev.seedlog.cli.help.Syntax;
import dev.seedlog.sim.cli.SimMain;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The examples in the help of all commands. */
class HelpExamplesTest {

    private static final Pattern WORD = Pattern.compile("'([^']*)'|([^\\s)]+)");

    @Test
    void eachHelpHasExamplesOfItsCommandThatTheParserAccepts() {
        CommandLine root = SimMain.commandLine();
        for (CommandSpec command : Syntax.withDescendants(root.getCommandSpec())) {
            List<String> examples = Syntax.examples(command);
            assertFalse(examples.isEmpty(), command.qualifiedName() + " has no example");
            for (String example : examples) {
                assertTrue(example.contains(command.qualifiedName()) && example.length() <= 78, example);
                assertTrue(HelpPage.of(command).contains("\n  " + example + "\n"), example);
                root.parseArgs(WORD.matcher(example.substring(example.indexOf("seedlog "))).results().skip(1)
                        .map(word -> word.group(1) != null ? word.group(1) : word.group(2)).toArray(String[]::new));
            }
        }
    }
}
