package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each relative link of each document leads somewhere. */
class DocumentsAreLinkedTest {

    private static final Path INDEX = Project.ROOT.resolve("specs/README.md");

    @Test
    void eachRelativeLinkAndAnchorResolves() throws IOException {
        List<Path> documents = Project.files().stream().filter(MarkdownFile::isMarkdown).toList();
        assertTrue(documents.contains(INDEX), documents::toString);
        List<String> broken = new ArrayList<>();
        for (Path document : documents) {
            for (String link : MarkdownFile.read(document).brokenLinks()) {
                broken.add(Project.ROOT.relativize(document) + ": " + link);
            }
        }
        assertEquals(List.of(), broken, "links to a file or a heading that does not exist");
    }

    @Test
    void aLinkIsBrokenIfItsFileOrHeadingIsMissing(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("other.md"), "# An operator's `slip`\n## Twice\n## Twice\n```\n# code\n```\n");
        Path page = Files.writeString(folder.resolve("page.md"), """
                # Page
                [a](other.md#an-operators-slip) [`b`](other.md#twice-1) [c](#page) [d](https://example.com/gone.md)
                [e](gone.md) ![f](gone.png) [g](other.md#code) [h](#twice) `[i](code.md)`

                [j]: gone-too.md
                """);
        assertEquals(List.of("gone.md", "gone.png", "other.md#code", "#twice", "gone-too.md"),
                MarkdownFile.read(page).brokenLinks());
    }
}
