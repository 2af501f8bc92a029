package dev.seedlog.cli.records;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.json.JsonException;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.record.RecordHeader;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The format of records on standard input. The bytes after the last field in the format string are the record
 * delimiter. If there is no delimiter, the entire input is a single record.
 */
final class InputFormat {

    private static final String JSON = "json";
    private static final byte[] NEWLINE = {'\n'};

    private final @Nullable FormatString format;
    private final boolean emptyIsTombstone;

    /**
     * Parses the value of {@code --format}.
     *
     * @throws CommandFailure if it is malformed
     */
    InputFormat(String text, boolean emptyIsTombstone) {
        this.format = text.equals(JSON) ? null : FormatString.parse("--format", text, "vkhpd");
        this.emptyIsTombstone = emptyIsTombstone;
        if (format != null && format.fields().isEmpty()) {
            throw CommandFailure.usage("--format has no field; write json, or a format such as '%k %v\\n'");
        }
        for (int i = 1; format != null && i < format.fields().size(); i++) {
            if (format.literals().get(i).length == 0) {
                throw CommandFailure.usage("--format needs a separator before %" + format.fields().get(i).letter());
            }
        }
    }

    /** The record delimiter; empty if the entire input is a single record. */
    byte[] delimiter() {
        return format == null ? NEWLINE : format.literals().get(format.fields().size());
    }

    /**
     * Parses one record without its delimiter.
     *
     * @param defaults supplies the parts that are missing from the input
     * @throws CommandFailure if it does not have the format
     */
    ProducerRecord parse(byte[] text, ProducerRecord defaults) {
        try {
            return format == null ? RecordJson.read(text, defaults) : parse(format, text, defaults);
        } catch (IllegalArgumentException | JsonException | DateTimeException | ArithmeticException e) {
            throw CommandFailure.usage("record " + defaults.number() + " does not match --format: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private ProducerRecord parse(FormatString parts, byte[] text, ProducerRecord defaults) {
        int partition = defaults.partition();
        long timestampMs = defaults.timestampMs();
        BufferSlice key = defaults.key();
        BufferSlice value = null;
        List<RecordHeader> headers = defaults.headers();
        int at = parts.literals().get(0).length;
        if (find(parts.literals().get(0), text, 0) != 0) {
            throw new IllegalArgumentException("it does not start with the expected text");
        }
        for (int i = 0; i < parts.fields().size(); i++) {
            FormatString.Field field = parts.fields().get(i);
            byte[] separator = parts.literals().get(i + 1);
            int end = i == parts.fields().size() - 1 ? text.length : find(separator, text, at);
            byte[] bytes = end - at == text.length ? text : Arrays.copyOfRange(text, at, end);
            switch (field.letter()) {
                case 'v' -> value = bytes.length == 0 && emptyIsTombstone ? null : decode(bytes, field);
                case 'k' -> key = bytes.length == 0 ? key : decode(bytes, field);
                case 'h' -> headers = withHeaders(headers, bytes, field);
                case 'p' -> partition = (int) number(bytes, Integer.MAX_VALUE);
                default -> timestampMs = field.encoding() == FormatString.Encoding.ISO
                        ? Instant.parse(new String(bytes, UTF_8)).toEpochMilli() : number(bytes, Long.MAX_VALUE);
            }
            at = end + separator.length;
        }
        return new ProducerRecord(defaults.number(), partition, timestampMs, key, value, headers);
    }

    private static int find(byte[] separator, byte[] text, int from) {
        int found = InputRecords.indexOf(separator, text, from, text.length);
        if (found < 0) {
            throw new IllegalArgumentException("it is missing '" + new String(separator, UTF_8) + "'");
        }
        return found;
    }

    private static long number(byte[] bytes, long max) {
        String text = new String(bytes, UTF_8);
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) > max) {
            throw new IllegalArgumentException("a partition or timestamp is not a number from 0 to " + max);
        }
        return Long.parseLong(text);
    }

    private static List<RecordHeader> withHeaders(List<RecordHeader> common, byte[] bytes, FormatString.Field field) {
        List<RecordHeader> headers = new ArrayList<>(common);
        // Latin-1 maps each byte to a character, and so keeps binary values.
        for (String pair : bytes.length == 0 ? new String[0] : new String(bytes, ISO_8859_1).split(",")) {
            String[] halves = pair.split("=", 2);
            if (halves.length < 2) {
                throw new IllegalArgumentException("a header is not KEY=VALUE");
            }
            headers.add(new RecordHeader(new String(halves[0].getBytes(ISO_8859_1), UTF_8),
                    decode(halves[1].getBytes(ISO_8859_1), field)));
        }
        return headers;
    }

    private static BufferSlice decode(byte[] bytes, FormatString.Field field) {
        return BufferSlice.of(switch (field.encoding()) {
            case HEX -> HexFormat.of().parseHex(new String(bytes, ISO_8859_1));
            case BASE64 -> Base64.getDecoder().decode(bytes);
            default -> bytes;
        });
    }
}
