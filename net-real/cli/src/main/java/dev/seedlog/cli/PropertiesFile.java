package dev.seedlog.cli;

import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.PropertiesParser;
import dev.seedlog.real.disk.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes properties files in the encoding that Kafka and its tools use: ISO 8859-1, with escapes for other
 * characters. UTF-8 files are also decoded as ISO 8859-1, so that names and passwords have the same values as in Kafka.
 */
public final class PropertiesFile {

    /** The first bytes of a file in UTF-8, as some editors write it. */
    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";
    private static final Pattern UTF_8_SEQUENCE = Pattern.compile("[\\xc2-\\xf4][\\x80-\\xbf]");
    private static final Pattern NOT_ASCII = Pattern.compile("[^\\x00-\\x7f]+");

    private PropertiesFile() {
    }

    /**
     * Reads the entries in the order of the file.
     *
     * @throws dev.seedlog.base.config.ConfigException if an escape is malformed
     */
    public static List<ConfigEntry> read(Path file) throws IOException {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        return PropertiesParser.parse(text.substring(text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length() : 0),
                file.toString());
    }

    /**
     * Writes lines of the form {@code key=value}, with escapes for all characters outside of ASCII. Any setting can be
     * a secret, so only the owner can read the file.
     */
    static void write(Path file, List<String> lines) throws IOException {
        Platform.createPrivate(file);
        Files.write(file, lines.stream().map(line -> NOT_ASCII.matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(escaped(found.group())))).toList());
    }

    private static String escaped(String text) {
        StringBuilder escapes = new StringBuilder();
        text.chars().forEach(letter -> escapes.append("\\u").append(HexFormat.of().toHexDigits((char) letter)));
        return escapes.toString();
    }

    /** The warnings for values whose author has probably written UTF-8. */
    static List<String> warnings(List<ConfigEntry> entries) {
        return entries.stream().filter(entry -> UTF_8_SEQUENCE.matcher(entry.value()).find())
                .map(entry -> entry.name() + " (" + entry.source() + ") looks like UTF-8, but is read as ISO 8859-1,"
                        + " as in Kafka; write characters outside of ASCII as \\uXXXX")
                .toList();
    }
}
