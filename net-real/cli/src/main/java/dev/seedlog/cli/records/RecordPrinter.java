package dev.seedlog.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Terminal;
import dev.seedlog.client.produce.ProducerRecord;
import dev.seedlog.record.RecordHeader;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prints records to standard output, with a format string or as lines of JSON. Output is buffered until flushed. */
final class RecordPrinter {

    /** The fields of a format string, for help texts. */
    static final String FIELDS = "%%v value, %%k key, %%h headers, %%t topic, %%p partition, %%o offset, %%d timestamp"
            + " in milliseconds, %%K and %%V sizes, %%i the record's number. %%v{hex}, %%v{base64} and %%d{iso} are"
            + " other forms; \\n, \\t and \\xNN are bytes.";

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n\\t]]");

    private final OutputStream out;
    private final boolean isInteractive;
    private final @Nullable FormatString format;

    /**
     * @param format null for JSON
     */
    RecordPrinter(Terminal terminal, @Nullable FormatString format) {
        this.out = new BufferedOutputStream(terminal.out(), BUFFER_BYTES);
        this.isInteractive = terminal.isInteractive();
        this.format = format;
    }

    /**
     * Parses the option for the output.
     *
     * @param text null if the option is not set
     * @return null for JSON
     */
    static @Nullable FormatString format(String option, @Nullable String text, String otherwise, boolean isJson) {
        if (isJson && text != null) {
            throw CommandFailure.usage(option + " and --json are mutually exclusive");
        }
        return isJson ? null : FormatString.parse(option, requireNonNullElse(text, otherwise), "vkhtpodKVi");
    }

    /**
     * Prints a record.
     *
     * @param offset -1 if it is unknown
     */
    void print(TopicPartition partition, long offset, ProducerRecord record) throws IOException {
        if (format == null) {
            out.write((RecordJson.write(partition, offset, record) + "\n").getBytes(UTF_8));
            return;
        }
        for (int i = 0; i < format.fields().size(); i++) {
            out.write(format.literals().get(i));
            FormatString.Field field = format.fields().get(i);
            out.write(switch (field.letter()) {
                case 'v' -> encode(record.value(), field);
                case 'k' -> encode(record.key(), field);
                case 'h' -> headers(record, field);
                case 't' -> text(partition.topic());
                case 'p' -> text(partition.partition());
                case 'o' -> text(offset);
                case 'K' -> text(record.key() == null ? -1 : record.key().lengthBytes());
                case 'V' -> text(record.value() == null ? -1 : record.value().lengthBytes());
                case 'i' -> text(record.number());
                default -> text(field.encoding() == FormatString.Encoding.ISO
                        ? Instant.ofEpochMilli(record.timestampMs()) : record.timestampMs());
            });
        }
        out.write(format.literals().get(format.fields().size()));
    }

    void flush() throws IOException {
        out.flush();
    }

    private byte[] headers(ProducerRecord record, FormatString.Field field) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (RecordHeader header : record.headers()) {
            all.writeBytes(forTerminal(text((all.size() == 0 ? "" : ",") + header.key() + "=")));
            all.writeBytes(encode(header.value(), field));
        }
        return all.toByteArray();
    }

    private byte[] encode(@Nullable BufferSlice slice, FormatString.Field field) {
        byte[] bytes = requireNonNullElse(slice, BufferSlice.EMPTY).toByteArray();
        return switch (field.encoding()) {
            case HEX -> text(HexFormat.of().formatHex(bytes));
            case BASE64 -> Base64.getEncoder().encode(bytes);
            default -> forTerminal(bytes);
        };
    }

    /** Escapes control characters, so that a record cannot control the user's terminal. A pipe gets the exact bytes. */
    private byte[] forTerminal(byte[] bytes) {
        return !isInteractive ? bytes : text(CONTROL.matcher(new String(bytes, UTF_8))
                .replaceAll(found -> "\\\\x" + HexFormat.of().toHexDigits((byte) found.group().charAt(0))));
    }

    private static byte[] text(Object value) {
        return value.toString().getBytes(UTF_8);
    }
}
