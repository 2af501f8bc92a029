package dev.seedlog.cli;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.help.Examples;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints help for a subcommand at any nesting depth, which picocli's built-in help command cannot do. */
@Command(name = "help", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class,
        description = "Shows the help for a command, like --help.")
@Examples("seedlog help topic create")
final class HelpCommand implements Runnable {

    @Spec
    @LateInit
    private CommandSpec spec;

    @Parameters(paramLabel = "COMMAND", description = "The command name, including any subcommands.")
    private List<String> words = new ArrayList<>();

    @Override
    public void run() {
        CommandLine command = spec.root().commandLine();
        for (String word : words) {
            CommandLine below = command.getSubcommands().get(word);
            if (below == null) {
                throw new UnmatchedArgumentException(command, List.of(word));
            }
            command = below;
        }
        command.usage(spec.commandLine().getOut());
    }
}
