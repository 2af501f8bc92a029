package dev.seedlog.specs.reference;

import dev.seedlog.cli.help.HelpPage;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** The reference of commands: an index, and the help of each. */
final class CommandsPage {

    private CommandsPage() {
    }

    /** The page for the root command and those below it. */
    static String text(List<CommandSpec> commands) {
        StringBuilder page = new StringBuilder("""
                # Commands

                Each section is what `--help` prints. The [settings](settings.md) have a page of their own.

                | command | what it does |
                |---|---|
                """);
        for (CommandSpec command : commands.subList(1, commands.size())) {
            String name = command.qualifiedName();
            page.append("| [%s](#%s) | %s |\n".formatted(name.substring(name.indexOf(' ') + 1), name.replace(' ', '-'),
                    command.usageMessage().description()[0]));
        }
        for (CommandSpec command : commands) {
            page.append("\n## %s\n\n```text\n%s```\n".formatted(command.qualifiedName(), HelpPage.of(command)));
        }
        return page.toString();
    }
}
