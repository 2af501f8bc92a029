package dev.seedlog.cli.help;

import dev.seedlog.base.Spelling;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The line that reports wrong usage. It suggests the command or option that was probably meant. */
public final class UsageError {

    /** The words of Kafka's tools after a command, with what to write instead. */
    private static final Map<String, String> HABITS = Map.of(
            "topic alter", "seedlog config set --topic NAME KEY=VALUE",
            "group reset", "seek",
            "group reset-offsets", "seek",
            "group lag", "describe",
            "consume --from-beginning", "--from start",
            "consume --max-messages", "-n");

    private UsageError() {
    }

    /** Describes an error in one line, which begins with the name of the command. */
    public static String describe(ParameterException error) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        String what = String.valueOf(error.getMessage()).lines().findFirst().orElse("");
        if (error instanceof UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()) {
            what = describeUnknown(command, unmatched.getUnmatched().get(0));
        }
        String name = command.qualifiedName();
        return name + ": " + what + " ('" + name + " --help' shows the usage)";
    }

    private static String describeUnknown(CommandSpec command, String word) {
        if (word.startsWith("-")) {
            String typed = word.split("=", 2)[0];
            List<String> known = Syntax.options(command).stream().flatMap(option -> List.of(option.names()).stream())
                    .filter(name -> name.length() > 2).toList();
            return "there is no option '" + typed + "'" + hint(command, typed, known);
        }
        if (command.subcommands().isEmpty()) {
            return "the argument '" + word + "' is not expected";
        }
        return "there is no command '" + word + "'"
                + hint(command, word, Syntax.subcommands(command).stream().map(CommandSpec::name).toList());
    }

    /** Suggests our word for one of Kafka's, the only name that begins with the typed word, or a similar name. */
    private static String hint(CommandSpec command, String typed, List<String> known) {
        String ours = HABITS.get(command.name() + " " + typed);
        if (ours != null) {
            return Spelling.hint(ours);
        }
        List<String> longer = known.stream().filter(name -> name.startsWith(typed)).toList();
        return longer.size() == 1 ? Spelling.hint(longer.get(0)) : Spelling.hint(typed, known);
    }
}
