package dev.seedlog.base.config;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The types of configuration values. As in Kafka, values are trimmed and lists are comma-separated. */
public enum ConfigType {
    /** The type is unknown. */
    UNKNOWN(0, "anything"),
    /** {@code true} or {@code false}, in any case. */
    BOOLEAN(1, "true or false"),
    /** Text. */
    STRING(2, "text"),
    /** 32 bits. */
    INT(3, "an int"),
    /** 16 bits. */
    SHORT(4, "a short"),
    /** 64 bits. */
    LONG(5, "a long"),
    /** A floating point number, not NaN. */
    DOUBLE(6, "a number"),
    /** Texts separated by commas, without empty items. An item that occurs again is taken once. */
    LIST(7, "a list"),
    /** The name of a Java class. */
    CLASS(8, "the name of a class"),
    /** Text that must not be shown. */
    PASSWORD(9, "a password");

    /** Kafka removes only these characters around a comma, but uses {@link String#trim} around a value. */
    private static final String LIST_WHITESPACE = " \t\n\u000b\f\r";

    private final byte id;
    private final String description;

    ConfigType(int id, String description) {
        this.id = (byte) id;
        this.description = description;
    }

    /** The number in DescribeConfigs responses (KIP-569). */
    public byte id() {
        return id;
    }

    /** The name with its article, for error messages. */
    public String description() {
        return description;
    }

    /** Whether values are numbers. */
    public boolean isNumber() {
        return this == INT || this == SHORT || this == LONG || this == DOUBLE;
    }

    /**
     * Parses a value.
     *
     * @return a Boolean, Integer, Short, Long, Double, String or unmodifiable list of strings
     * @throws IllegalArgumentException if the text is not of this type
     */
    public Object parse(String text) {
        String trimmed = text.trim();
        switch (this) {
            case BOOLEAN:
                return parseBoolean(trimmed);
            case INT:
                return Integer.valueOf(trimmed);
            case SHORT:
                return Short.valueOf(trimmed);
            case LONG:
                return Long.valueOf(trimmed);
            case DOUBLE:
                return parseDouble(trimmed);
            case LIST:
                return parseList(trimmed);
            case CLASS:
                if (trimmed.isEmpty()) {
                    throw new IllegalArgumentException("no name");
                }
                return trimmed;
            case UNKNOWN:
                return text;
            default:
                return trimmed;
        }
    }

    private static Boolean parseBoolean(String text) {
        if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException("neither true nor false");
        }
        return text.equalsIgnoreCase("true");
    }

    private static Double parseDouble(String text) {
        double value = Double.parseDouble(text);
        if (Double.isNaN(value)) {
            throw new IllegalArgumentException("not a number");
        }
        return value;
    }

    private static List<String> parseList(String text) {
        Set<String> items = new LinkedHashSet<>();
        if (!text.isEmpty()) {
            for (String item : text.split(",", -1)) {
                items.add(trimItem(item));
            }
        }
        if (items.contains("")) {
            throw new IllegalArgumentException("an item is empty");
        }
        return List.copyOf(items);
    }

    private static String trimItem(String item) {
        int start = 0;
        int end = item.length();
        while (start < end && LIST_WHITESPACE.indexOf(item.charAt(start)) >= 0) {
            start++;
        }
        while (start < end && LIST_WHITESPACE.indexOf(item.charAt(end - 1)) >= 0) {
            end--;
        }
        return item.substring(start, end);
    }
}
