package dev.seedlog.ci.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the links in the Markdown files of the release archive, which contains only a part of the repository. A link
 * to a file that the archive contains points to that copy. Any other link becomes text that names the source file.
 *
 * <p>
 * ci/packaging/dist runs this file as a source program in the root of the checkout, so it may only use the JDK.
 */
public final class ArchiveLinks {
    private static final String CODE = "^ *```.*?^ *```$|`[^`\\n]*`";
    private static final String TEXT = "(?<label>!?\\[(?<text>(?:[^\\[\\]]|\\[[^\\[\\]]*\\])*+)\\])";
    private static final String TARGET = "\\((?<file>[^)#\\s:]+)(?<anchor>(?:#[^)\\s]*)?)\\)";
    private static final Pattern CODE_OR_LINK = Pattern.compile(CODE + "|" + TEXT + TARGET,
            Pattern.MULTILINE | Pattern.DOTALL);

    /** A directory of the checkout, and the directory that receives its files. */
    private record Copy(Path source, Path destination) {
    }

    private final Path checkout = Path.of("").toAbsolutePath();
    private final List<Copy> copies;

    private ArchiveLinks(Path archive) {
        copies = List.of(new Copy(checkout.resolve("net-real/cli/src/main/dist"), archive),
                new Copy(checkout.resolve("net-real/charts"), archive.resolve("charts")), new Copy(checkout, archive));
    }

    /** The only argument is the directory with the archive's files. */
    public static void main(String[] args) throws IOException {
        Path archive = Path.of(args[0]).toAbsolutePath();
        ArchiveLinks links = new ArchiveLinks(archive);
        try (Stream<Path> files = Files.walk(archive)) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                Files.writeString(page, CODE_OR_LINK.matcher(Files.readString(page))
                        .replaceAll(match -> Matcher.quoteReplacement(links.rewrite(page, match))));
            }
        }
    }

    private String rewrite(Path page, MatchResult match) {
        if (match.group("file") == null) {
            return match.group();
        }
        Path target = sourceOf(page).resolveSibling(match.group("file")).normalize();
        if (!Files.exists(target)) {
            // The link is also dead in the repository. Keep it, so that the check reports it.
            return match.group();
        }
        Optional<Path> copy = copyOf(target);
        if (copy.isPresent()) {
            String file = page.getParent().relativize(copy.get()).toString();
            return match.group("label") + "(" + (file.isEmpty() ? "." : file) + match.group("anchor") + ")";
        }
        String text = match.group("text");
        String source = checkout.relativize(target).toString();
        return text.contains(source) ? text : text + " (`" + source + "` in the repository)";
    }

    private Path sourceOf(Path file) {
        return copies.stream().filter(copy -> file.startsWith(copy.destination()))
                .map(copy -> copy.source().resolve(copy.destination().relativize(file))).filter(Files::exists)
                .findFirst().orElseThrow();
    }

    private Optional<Path> copyOf(Path file) {
        return copies.stream().filter(copy -> file.startsWith(copy.source()))
                .map(copy -> copy.destination().resolve(copy.source().relativize(file))).filter(Files::exists)
                .findFirst();
    }
}
