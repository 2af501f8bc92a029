package dev.seedlog.cli.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates the shell completion script for commands, options and values. The script combines a table that is the same
 * for all shells with shell-specific lookup code from a resource, so completion never starts a JVM.
 */
public final class CompletionScript {

    /** The line of a resource that the table replaces. */
    private static final String TABLE = "# TABLE\n";
    private static final String HEAD = """
            # _seedlog_look_up COMMAND WORD: sets `subcommands` and `choices`, the options, as NAME:SUMMARY.
            # `values` and `has_files` describe what may follow the word; `is_value` is set if that is an option.
            _seedlog_look_up() {
                subcommands=() choices=() values=() has_files='' is_value=''
                case $1 in
            """;

    private CompletionScript() {
    }

    /**
     * The script for a command and all commands below it.
     *
     * @param shell bash or zsh
     */
    public static String of(CommandSpec root, String shell) {
        StringBuilder table = new StringBuilder(HEAD);
        Syntax.withDescendants(root).forEach(command -> table.append(rows(command)));
        table.append("        *) return 1 ;;\n    esac\n}\n");
        try (InputStream in = CompletionScript.class.getResourceAsStream("completion." + shell)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace(TABLE, table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String rows(CommandSpec command) {
        List<String> choices = new ArrayList<>();
        StringBuilder values = new StringBuilder();
        for (OptionSpec option : Syntax.options(command)) {
            List.of(option.names()).forEach(name -> choices.add(entry(name, option.description())));
            if (option.arity().min() > 0) {
                values.append("                %s) is_value=yes %s ;;\n".formatted(String.join("|", option.names()),
                        values(List.of(option))));
            }
        }
        return """
                        %s)
                            subcommands=%s
                            choices=%s
                            case $2 in
                %s                *) %s ;;
                            esac
                            ;;
                """.formatted(ShellWord.of(command.qualifiedName()),
                array(Syntax.subcommands(command).stream()
                        .map(each -> entry(each.name(), each.usageMessage().description())).toList()),
                array(choices), values, values(Syntax.arguments(command)));
    }

    /** The name with the first sentence of its description. */
    private static String entry(String name, String[] description) {
        return name + ":" + Syntax.summary(description).split("\\.( |$)|\n", 2)[0];
    }

    private static String values(List<? extends ArgSpec> arguments) {
        List<String> values = new ArrayList<>();
        boolean hasFiles = false;
        for (ArgSpec argument : arguments) {
            if (argument.completionCandidates() != null) {
                argument.completionCandidates().forEach(values::add);
            }
            hasFiles |= List.of(argument.auxiliaryTypes()).contains(Path.class);
        }
        return "values=" + array(values) + (hasFiles ? " has_files=yes" : "");
    }

    private static String array(List<String> words) {
        return words.stream().map(ShellWord::of).collect(Collectors.joining(" ", "(", ")"));
    }
}
