package dev.seedlog.cli.help;

import dev.seedlog.base.Spelling;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Builds the one-line message for a usage error, suggesting the command or option that the user probably meant. */
public final class UsageError {

    /** The words of Kafka's tools and of rpk after a command, with what to write instead. */
    private static final Map<String, String> HABITS = Map.ofEntries(
            Map.entry("seedlog consumer-groups", "group"),
            Map.entry("seedlog topics", "topic"),
            Map.entry("cluster health", "seedlog status"),
            Map.entry("cluster info", "seedlog status"),
            Map.entry("topic alter", "seedlog config set --topic NAME KEY=VALUE"),
            Map.entry("topic alter-config", "seedlog config set --topic NAME KEY=VALUE"),
            Map.entry("topic consume", "seedlog consume"),
            Map.entry("topic produce", "seedlog produce"),
            Map.entry("topic trim-prefix", "trim"),
            Map.entry("group reset", "seek"),
            Map.entry("group reset-offsets", "seek"),
            Map.entry("group lag", "describe"),
            Map.entry("acl add", "create"),
            Map.entry("acl remove", "delete"),
            Map.entry("config describe", "get"),
            Map.entry("config alter", "set"),
            Map.entry("produce --broker-list", "--bootstrap-server"),
            Map.entry("produce --producer.config", "--command-config"),
            Map.entry("produce --property", "--format"),
            Map.entry("consume --consumer.config", "--command-config"),
            Map.entry("consume --from-beginning", "--from start"),
            Map.entry("consume --isolation-level", "--read-uncommitted"),
            Map.entry("consume --max-messages", "-n"),
            Map.entry("consume --offset", "--from"),
            Map.entry("consume -o", "--from"),
            Map.entry("consume --property", "--format"),
            Map.entry("workload --bootstrap-server", "--bootstrap"));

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
            String hint = hint(command, typed, known);
            return "there is no option '" + typed + "'"
                    + (hint.isEmpty() && !command.subcommands().isEmpty() ? subcommandHint(command, typed) : hint);
        }
        if (command.subcommands().isEmpty()) {
            return "the argument '" + word + "' is not expected" + hint(command, word, List.of());
        }
        return "there is no command '" + word + "'"
                + hint(command, word, Syntax.subcommands(command).stream().map(CommandSpec::name).toList());
    }

    /** Kafka's tools have options such as {@code --create} for our subcommands, and take options in any order. */
    private static String subcommandHint(CommandSpec command, String option) {
        String word = option.replaceFirst("^-+", "");
        String ours = command.subcommands().containsKey(word) ? word : HABITS.get(command.name() + " " + word);
        return ours != null ? Spelling.hint(ours) : "; options follow the command";
    }

    /** Suggests the Seedlog equivalent of a Kafka term, a unique prefix match, or a similarly spelled name. */
    private static String hint(CommandSpec command, String typed, List<String> known) {
        String ours = HABITS.get(command.name() + " " + typed);
        if (ours != null) {
            return Spelling.hint(ours);
        }
        List<String> longer = known.stream().filter(name -> name.startsWith(typed)).toList();
        return longer.size() == 1 ? Spelling.hint(longer.get(0)) : Spelling.hint(typed, known);
    }
}
