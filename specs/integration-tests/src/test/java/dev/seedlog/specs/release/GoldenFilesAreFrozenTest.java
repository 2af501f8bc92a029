package dev.seedlog.specs.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** A golden file of a release never changes, because other nodes and stored data still have that layout. */
class GoldenFilesAreFrozenTest {

    /** Lists all tagged fields, so it may gain fields, and a field may gain carriers. */
    private static final String TAGGED_FIELDS = "core/wire/src/test/golden/extensions.txt";
    private static final String REMEDY = "is released, so a new layout needs a new version or tag";

    @Test
    void noReleasedGoldenFileHasChanged() throws IOException {
        Map<String, byte[]> released = releasedFiles();
        assertTrue(released.size() > 1 && released.containsKey(TAGGED_FIELDS), released.keySet()::toString);
        for (var file : released.entrySet()) {
            Path current = Releases.ROOT.resolve(file.getKey());
            assertTrue(Files.exists(current), () -> file.getKey() + " is released, and must stay");
            if (file.getKey().equals(TAGGED_FIELDS)) {
                assertEquals(List.of(), changedFields(new String(file.getValue(), UTF_8), Files.readString(current)),
                        "this tagged field " + REMEDY);
            } else {
                assertArrayEquals(file.getValue(), Files.readAllBytes(current), file.getKey() + " " + REMEDY);
            }
        }
    }

    @Test
    void aTaggedFieldMayOnlyGainCarriers() {
        String released = "AField[a=2]\n  tag 10000 in Fetch\n  bytes [02]\n";

        assertEquals(List.of(), changedFields(released, "BField[]\n" + released.replace("Fetch", "Fetch,Produce")));
        for (String changed : List.of("", released.replace("02", "0203"), released.replace("10000", "10001"),
                released.replace("Fetch", "Fetch.Partition"), released.replace("a=2", "b=2"))) {
            assertEquals(List.of(released.strip()), changedFields(released, changed));
        }
    }

    private static List<String> changedFields(String released, String current) {
        return entries(released).stream()
                .filter(entry -> entries(current).stream().noneMatch(candidate -> keeps(candidate, entry))).toList();
    }

    /** An entry is a line and the indented lines after it. */
    private static List<String> entries(String text) {
        return List.of(text.split("\n(?! )"));
    }

    private static boolean keeps(String current, String released) {
        List<String> lines = current.lines().toList();
        return released.lines().allMatch(line -> lines.stream()
                .anyMatch(candidate -> candidate.equals(line) || candidate.startsWith(line + ",")));
    }

    private static Map<String, byte[]> releasedFiles() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (var zip = new ZipInputStream(Files.newInputStream(Releases.goldenFiles()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    files.put(entry.getName(), zip.readAllBytes());
                }
            }
        }
        return files;
    }
}
