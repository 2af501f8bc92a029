package dev.seedlog.cli.help;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Renders a command's help page at a width of 80 columns. Lines break only at spaces, never inside a name such as
 * {@code log.dirs}. Each description string is a paragraph. A string that starts with a space is an example and is
 * printed verbatim.
 */
public final class HelpPage {

    private static final int WIDTH = 80;
    private static final String INDENT = "  ";
    /** A longer label gets a line of its own. */
    private static final int MAX_LABEL_LENGTH = 26;
    private static final Pattern STATUS = Pattern.compile("([,:] [0-9]+) ");

    private final StringBuilder page = new StringBuilder();

    private HelpPage() {
    }

    /** Uses these pages for a command and the subcommands that it has so far. */
    public static void install(CommandLine line) {
        line.setHelpSectionKeys(List.of("page"));
        line.setHelpSectionMap(Map.of("page", help -> of(help.commandSpec())));
    }

    /** Renders the help page for a command. */
    public static String of(CommandSpec command) {
        HelpPage help = new HelpPage();
        help.wrap("Usage: " + command.qualifiedName() + " ", synopsis(command));
        help.paragraphs(command.usageMessage().description());
        help.subcommands(command);
        help.examples(Syntax.examples(command));
        Map<String, String> rows = new LinkedHashMap<>();
        Syntax.arguments(command).forEach(each -> rows.put(each.paramLabel(), Syntax.text(each.description())));
        help.table("Arguments:", rows);
        rows.clear();
        Syntax.options(command).forEach(each -> rows.put(label(each), Syntax.text(each.description())));
        help.table("Options:", rows);
        help.paragraphs(command.usageMessage().footer());
        return help.page.toString();
    }

    private static String synopsis(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return "COMMAND";
        }
        List<String> words = new ArrayList<>();
        Syntax.options(command).stream().filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + value(option)));
        words.add("[OPTIONS]");
        for (PositionalParamSpec argument : Syntax.arguments(command)) {
            String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
            words.add(argument.arity().min() == 0 ? "[" + label + "]" : label);
        }
        return String.join(" ", words);
    }

    private static String label(OptionSpec option) {
        boolean hasLetter = option.shortestName().length() == 2;
        return (hasLetter ? "" : "    ") + String.join(", ", option.names()) + value(option);
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        return option.arity().min() == 0 ? " [" + option.paramLabel() + "]" : " " + option.paramLabel();
    }

    private void paragraphs(String[] paragraphs) {
        String text = Syntax.text(paragraphs).strip();
        if (!text.isEmpty()) {
            page.append('\n');
            wrap("", text);
        }
    }

    private void subcommands(CommandSpec command) {
        Map<String, String> rest = new LinkedHashMap<>();
        Syntax.subcommands(command)
                .forEach(each -> rest.put(each.name(), Syntax.summary(each.usageMessage().description())));
        int width = labelWidth(rest);
        List<Sections.Section> sections = Syntax.sections(command);
        for (Sections.Section section : sections) {
            Map<String, String> rows = new LinkedHashMap<>();
            for (String name : section.commands()) {
                String summary = rest.remove(name);
                if (summary != null) {
                    rows.put(name, summary);
                }
            }
            table(section.title() + ":", rows, width);
        }
        table(sections.isEmpty() ? "Commands:" : "Other commands:", rest, width);
    }

    private void examples(List<String> examples) {
        if (!examples.isEmpty()) {
            page.append(examples.size() == 1 ? "\nExample:\n" : "\nExamples:\n");
            examples.forEach(example -> page.append(INDENT).append(example).append('\n'));
        }
    }

    private static int labelWidth(Map<String, String> rows) {
        return rows.keySet().stream().mapToInt(String::length).filter(length -> length <= MAX_LABEL_LENGTH).max()
                .orElse(MAX_LABEL_LENGTH);
    }

    private void table(String title, Map<String, String> rows) {
        table(title, rows, labelWidth(rows));
    }

    private void table(String title, Map<String, String> rows, int width) {
        if (rows.isEmpty()) {
            return;
        }
        page.append('\n').append(title).append('\n');
        rows.forEach((label, text) -> {
            String shown = label.length() <= width ? label : "";
            if (shown.isEmpty()) {
                page.append(INDENT).append(label).append('\n');
            }
            wrap(INDENT + shown + " ".repeat(width - shown.length()) + INDENT, text);
        });
    }

    /** Appends text after a prefix, and indents continuation lines by the length of the prefix. */
    private void wrap(String prefix, String text) {
        String start = prefix;
        int headroom = WIDTH - prefix.length();
        for (String paragraph : text.split("\n", -1)) {
            String rest = paragraph;
            do {
                int end = paragraph.startsWith(" ") ? rest.length() : endOfLine(rest, headroom);
                page.append((start + rest.substring(0, end)).stripTrailing()).append('\n');
                rest = rest.substring(end).stripLeading();
                start = " ".repeat(prefix.length());
            } while (!rest.isEmpty());
        }
    }

    /** The end of the last word that fits, or of the first word if none does. */
    private static int endOfLine(String text, int headroom) {
        String padded = text + " ";
        // An exit status stays with its meaning.
        int blank = STATUS.matcher(padded).replaceAll("$1_").lastIndexOf(' ', headroom);
        return blank > 0 ? blank : padded.indexOf(' ');
    }
}
