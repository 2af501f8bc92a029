package dev.seedlog.registry;

/**
 * Limits the size of decoded data. A few bytes can otherwise stand for gigabytes of JSON, because nulls, defaults and
 * field names take no space in a binary encoding.
 */
final class DecodingBudget {

    private static final long BASE_CHARACTERS = 256 << 10;
    private static final long CHARACTERS_PER_BYTE = 100;
    private static final long MAX_CHARACTERS = 32 << 20;
    /** Stands for the memory of a value in a JSON tree. */
    private static final int CHARACTERS_PER_VALUE = 16;

    private long charactersLeft;

    DecodingBudget(int encodedBytes) {
        charactersLeft = Math.min(MAX_CHARACTERS, BASE_CHARACTERS + CHARACTERS_PER_BYTE * encodedBytes);
    }

    /** Charges a value, with the field name or enum symbol that the schema adds to it. */
    void charge(String name) {
        charactersLeft -= CHARACTERS_PER_VALUE + name.length();
        if (charactersLeft < 0) {
            throw new IllegalArgumentException("it has too many values for its size");
        }
    }
}
