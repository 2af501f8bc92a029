package dev.seedlog.sim.fault.file;

import dev.seedlog.record.BatchCursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Describes where a file's structures and their fields are, so that faults can target each field. The file name suffix
 * determines the format. A file in an unknown format is treated as text or, failing that, as a single binary structure.
 * The envelope of a sidecar file is text, so its name, version and checksum are separate fields.
 *
 * @param structures the file's batches, entries or lines, in order
 */
public record FileLayout(List<Structure> structures) {

    private static final List<Field> OF_BATCH = fields("base offset:8", "length:4", "leader epoch:4", "magic:1",
            "checksum:4", "attributes:2", "last offset delta:4", "base timestamp:8", "max timestamp:8", "producer id:8",
            "producer epoch:2", "sequence:4", "record count:4");
    private static final List<Field> OF_OFFSET_ENTRY = fields("offset:4", "position:4");
    private static final List<Field> OF_TIME_ENTRY = fields("timestamp:8", "offset:4");
    private static final List<Field> OF_ABORTED_ENTRY =
            fields("version:2", "producer id:8", "first offset:8", "last offset:8", "stable offset:8");
    private static final List<Field> OF_SNAPSHOT_HEAD = fields("version:2", "checksum:4", "count:4");
    private static final Pattern WORD = Pattern.compile("[^\\s=:,{}\\[\\]\"]+");

    /** A batch, an entry or a line. Field positions are relative to the start of the structure. */
    public record Structure(int position, int sizeBytes, List<Field> fields) {
    }

    /** A numeric field, or a word in a text file. */
    public record Field(String name, int position, int sizeBytes) {
    }

    /** The layout of a file with this name and content. */
    public static FileLayout of(String name, byte[] content) {
        if (content.length == 0) {
            return new FileLayout(List.of());
        }
        return new FileLayout(switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "log", "checkpoint" -> batches(content);
            case "index" -> entries(content, OF_OFFSET_ENTRY);
            case "timeindex" -> entries(content, OF_TIME_ENTRY);
            case "txnindex" -> entries(content, OF_ABORTED_ENTRY);
            case "snapshot" -> List.of(withRest(0, content.length, OF_SNAPSHOT_HEAD, "producers"));
            default -> isText(content) ? lines(content) : List.of(withRest(0, content.length, List.of(), "bytes"));
        });
    }

    private static List<Field> fields(String... namesAndSizes) {
        List<Field> fields = new ArrayList<>();
        for (String each : namesAndSizes) {
            fields.add(new Field(each.split(":")[0], sizeOf(fields), Integer.parseInt(each.split(":")[1])));
        }
        return List.copyOf(fields);
    }

    private static int sizeOf(List<Field> fields) {
        return fields.stream().mapToInt(Field::sizeBytes).sum();
    }

    private static Structure withRest(int position, int sizeBytes, List<Field> head, String restName) {
        List<Field> fields = new ArrayList<>(head);
        fields.add(new Field(restName, sizeOf(head), sizeBytes - sizeOf(head)));
        fields.removeIf(field -> field.sizeBytes <= 0 || field.position + field.sizeBytes > sizeBytes);
        return new Structure(position, sizeBytes, fields);
    }

    private static List<Structure> batches(byte[] content) {
        List<Structure> batches = new ArrayList<>();
        BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(content), 0, content.length);
        while (cursor.next() == BatchCursor.Step.BATCH) {
            batches.add(withRest(cursor.batch().bufferOffset(), cursor.batch().sizeBytes(), OF_BATCH, "records"));
        }
        return batches;
    }

    private static List<Structure> entries(byte[] content, List<Field> fields) {
        int entryBytes = sizeOf(fields);
        return IntStream.range(0, content.length / entryBytes)
                .mapToObj(number -> new Structure(number * entryBytes, entryBytes, fields)).toList();
    }

    private static boolean isText(byte[] content) {
        return IntStream.range(0, content.length).allMatch(at -> content[at] >= ' ' || content[at] == '\n');
    }

    private static List<Structure> lines(byte[] content) {
        List<Structure> lines = new ArrayList<>();
        int position = 0;
        for (String line : new String(content, StandardCharsets.US_ASCII).split("(?<=\n)")) {
            List<Field> words = new ArrayList<>();
            for (Matcher word = WORD.matcher(line); word.find();) {
                words.add(new Field("line " + (lines.size() + 1) + ", word " + (words.size() + 1), word.start(),
                        word.end() - word.start()));
            }
            lines.add(new Structure(position, line.length(), words));
            position += line.length();
        }
        return lines;
    }
}
