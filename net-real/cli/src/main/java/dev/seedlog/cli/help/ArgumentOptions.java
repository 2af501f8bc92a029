package dev.seedlog.cli.help;

import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Accepts Kafka-style options such as {@code --topic orders} and {@code --group billing} in place of positional
 * arguments.
 */
public final class ArgumentOptions {

    private static final Map<String, String> OPTION_BY_LABEL = Map.of("TOPIC", "--topic", "GROUP", "--group");

    private ArgumentOptions() {
    }

    /** Adds the hidden options to a command and the subcommands that it has so far. */
    public static void install(CommandSpec root) {
        for (CommandSpec command : Syntax.withDescendants(root)) {
            for (PositionalParamSpec argument : command.positionalParameters()) {
                String name = OPTION_BY_LABEL.get(argument.paramLabel());
                if (name != null) {
                    // The option does not consume its value, so the parser reads that as the argument.
                    command.addOption(OptionSpec.builder(name).type(String.class).hidden(true)
                            .preprocessor((rest, owner, option, info) -> true).build());
                }
            }
        }
    }
}
