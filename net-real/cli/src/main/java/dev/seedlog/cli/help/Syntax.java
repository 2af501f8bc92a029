package dev.seedlog.cli.help;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Lists a command's user-visible elements, such as subcommands and options, in display order. */
public final class Syntax {

    private static final Pattern ESCAPE = Pattern.compile("%[%n]");

    private Syntax() {
    }

    /** A command and all commands below it, each before its own subcommands. */
    public static List<CommandSpec> withDescendants(CommandSpec command) {
        return Stream.concat(Stream.of(command),
                subcommands(command).stream().flatMap(each -> withDescendants(each).stream())).toList();
    }

    /** The subcommands, each once even if it has aliases. */
    public static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream().distinct().map(CommandLine::getCommandSpec)
                .filter(each -> !each.usageMessage().hidden()).toList();
    }

    /** The options as they are declared, but those for help and version last. */
    static List<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden())
                .sorted(Comparator.comparing((OptionSpec option) -> option.usageHelp() || option.versionHelp())
                        .thenComparing(OptionSpec::order))
                .toList();
    }

    static List<PositionalParamSpec> arguments(CommandSpec command) {
        return command.positionalParameters().stream().filter(argument -> !argument.hidden()).toList();
    }

    /** The {@link Examples} of a command. */
    public static List<String> examples(CommandSpec command) {
        Examples own = command.userObject().getClass().getAnnotation(Examples.class);
        return own != null ? List.of(own.value())
                : subcommands(command).stream().flatMap(each -> examples(each).stream().limit(1)).toList();
    }

    /** The {@link Sections} of a command's subcommands. */
    static List<Sections.Section> sections(CommandSpec command) {
        Sections sections = command.userObject().getClass().getAnnotation(Sections.class);
        return sections == null ? List.of() : List.of(sections.value());
    }

    /** The first paragraph of a description. */
    static String summary(String[] description) {
        return description.length == 0 ? "" : text(description[0]);
    }

    /** Joins paragraphs by line breaks, and resolves picocli's escapes {@code %%} and {@code %n}. */
    static String text(String... paragraphs) {
        return ESCAPE.matcher(String.join("\n", paragraphs))
                .replaceAll(escape -> escape.group().equals("%n") ? "\n" : "%");
    }
}
