package dev.seedlog.log.file;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes Kafka's checkpoint text format: a version line (0), a line with the entry count, and one line of
 * space-separated fields per entry. An empty file has no entries.
 *
 * <p>Seedlog can append a checksum of the other entries as a final entry, for example {@code #crc32c 0 1234}. Kafka
 * parses that entry as a nonexistent partition and drops it when rewriting the file.
 */
public final class CheckpointText {

    private static final String VERSION = "0";
    private static final String CHECKSUM = "#crc32c";
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private CheckpointText() {
    }

    /** Encodes a checkpoint with one entry per line. */
    public static byte[] encode(List<String> lines) {
        StringBuilder text = new StringBuilder();
        text.append(VERSION).append('\n').append(lines.size()).append('\n');
        for (String line : lines) {
            text.append(line).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Encodes a checkpoint whose entries have {@code fieldCount} fields, and adds its checksum. */
    public static byte[] encodeWithChecksum(List<String> lines, int fieldCount) {
        return encodeWithChecksum(lines, fieldCount, 0);
    }

    /** Encodes with a checksum entry whose middle fields contain {@code filler}. Readers ignore those fields. */
    static byte[] encodeWithChecksum(List<String> lines, int fieldCount, int filler) {
        List<String> all = new ArrayList<>(lines);
        all.add(CHECKSUM + (" " + filler).repeat(fieldCount - 2) + " " + checksumOf(lines));
        return encode(all);
    }

    /** Whether a checkpoint has a checksum. */
    public static boolean hasChecksum(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8).contains("\n" + CHECKSUM + " ");
    }

    /** The CRC32C of a checkpoint with these entries. */
    public static long checksumOf(List<String> lines) {
        CRC32C crc = new CRC32C();
        crc.update(encode(lines));
        return crc.getValue();
    }

    /**
     * Returns the fields of each entry, without the checksum.
     *
     * @throws CorruptFileException if the version, entry count, field count or checksum is wrong
     */
    public static List<String[]> decode(String path, byte[] bytes, int fieldCount) {
        List<String> lines = new ArrayList<>();
        splitLines(new String(bytes, StandardCharsets.UTF_8), lines);
        if (lines.isEmpty()) {
            return List.of();
        }
        if (bytes[bytes.length - 1] != '\n') {
            // A truncated number would still look like a number.
            throw new CorruptFileException(path, "its last line is not terminated");
        }
        if (!lines.get(0).strip().equals(VERSION)) {
            throw new CorruptFileException(path, "version '" + shown(lines.get(0)) + "' where 0 was expected");
        }
        if (lines.size() < 2) {
            // Without its checksum entry, a truncated checkpoint would seem to have been written by Kafka.
            throw new CorruptFileException(path, "it ends after the version");
        }
        long count = number(path, lines.get(1).strip());
        if (count != lines.size() - 2) {
            throw new CorruptFileException(path, "declares " + count + " entries but contains " + (lines.size() - 2));
        }
        List<String[]> entries = new ArrayList<>(lines.size());
        for (int i = 2; i < lines.size(); i++) {
            String[] fields = BLANKS.split(lines.get(i).strip());
            if (fields.length != fieldCount) {
                throw new CorruptFileException(path, "malformed line '" + shown(lines.get(i)) + "'");
            }
            if (!fields[0].equals(CHECKSUM)) {
                entries.add(fields);
            } else if (i + 1 < lines.size()
                    || number(path, fields[fieldCount - 1]) != checksumOf(lines.subList(2, i))) {
                throw new CorruptFileException(path, "its checksum is wrong");
            }
        }
        return entries;
    }

    private static void splitLines(String text, List<String> lines) {
        int from = 0;
        while (from < text.length()) {
            int end = text.indexOf('\n', from);
            lines.add(text.substring(from, end < 0 ? text.length() : end));
            from = end < 0 ? text.length() : end + 1;
        }
    }

    /**
     * Parses a 64-bit number.
     *
     * @throws CorruptFileException if the text is not a valid 64-bit integer
     */
    public static long number(String path, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new CorruptFileException(path, "'" + shown(text) + "' is not a number");
        }
    }

    /**
     * Parses a 32-bit number.
     *
     * @throws CorruptFileException if the text is not a valid 32-bit integer
     */
    public static int smallNumber(String path, String text) {
        long number = number(path, text);
        if (number < Integer.MIN_VALUE || number > Integer.MAX_VALUE) {
            throw new CorruptFileException(path, "'" + shown(text) + "' is too large");
        }
        return (int) number;
    }

    private static String shown(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "...";
    }
}
