package dev.seedlog.specs.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The links and anchors of a Markdown file, as GitHub renders it.
 *
 * @param text the content without its fenced blocks of code
 */
record MarkdownFile(Path path, String text) {

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    /** The target of an inline link or picture, or of the definition of a reference. */
    private static final Pattern LINK = Pattern.compile("(?m)(?:]\\(|^\\[[^]\n]+]: +)([^)\\s]+)");
    private static final Pattern SCHEME = Pattern.compile("[a-z]+:");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");

    static MarkdownFile read(Path path) throws IOException {
        return new MarkdownFile(path, CODE_BLOCK.matcher(Files.readString(path)).replaceAll(""));
    }

    /** The targets of all links without a scheme, in their order. */
    List<String> relativeLinks() {
        return LINK.matcher(CODE_SPAN.matcher(text).replaceAll("code")).results().map(link -> link.group(1))
                .filter(target -> !SCHEME.matcher(target).lookingAt()).toList();
    }

    /** The relative links whose file or heading does not exist. */
    List<String> brokenLinks() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : relativeLinks()) {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? path : path.resolveSibling(parts[0]);
            boolean namesHeading = parts.length == 2 && isMarkdown(target);
            if (!Files.exists(target) || namesHeading && !read(target).anchors().contains(parts[1])) {
                broken.add(link);
            }
        }
        return broken;
    }

    static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }

    /** Each heading in lower case, with hyphens for blanks and without punctuation. A repeated one gets a number. */
    private Set<String> anchors() {
        Set<String> anchors = new TreeSet<>();
        for (Matcher heading = HEADING.matcher(text); heading.find();) {
            String name = heading.group(1).strip().toLowerCase(Locale.ROOT).replaceAll("]\\([^)]*\\)", "")
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
            String anchor = name;
            for (int repeats = 1; !anchors.add(anchor); repeats++) {
                anchor = name + "-" + repeats;
            }
        }
        return anchors;
    }
}
