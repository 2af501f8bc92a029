package dev.seedlog.record;

/** The compression types, with the ids that are stored in the lowest three bits of a batch's attributes. */
public enum Compression {

    /** Uncompressed. */
    NONE(0, "none"),
    /** RFC 1952. */
    GZIP(1, "gzip"),
    /** Snappy blocks in the framing of xerial's snappy-java. */
    SNAPPY(2, "snappy"),
    /** The LZ4 frame format, independent blocks. */
    LZ4(3, "lz4"),
    /** RFC 8878 (KIP-110). */
    ZSTD(4, "zstd");

    private static final Compression[] BY_ID = values();

    private final int id;
    private final String configName;

    Compression(int id, String configName) {
        this.id = id;
        this.configName = configName;
    }

    /** The number in the attributes. */
    public int id() {
        return id;
    }

    /** The name in {@code compression.type}. */
    public String configName() {
        return configName;
    }

    /** Whether a number is a known compression type. */
    public static boolean isKnown(int id) {
        return id >= 0 && id < BY_ID.length;
    }

    /**
     * The compression type of a number.
     *
     * @throws IllegalArgumentException if it is unknown; see {@link #isKnown}
     */
    public static Compression forId(int id) {
        if (!isKnown(id)) {
            throw new IllegalArgumentException("unknown compression type " + id);
        }
        return BY_ID[id];
    }

    /**
     * The compression type with this name ({@code uncompressed} and {@code producer} are handled by {@link
     * CompressionPolicy}).
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Compression forConfigName(String name) {
        for (Compression compression : BY_ID) {
            if (compression.configName.equals(name)) {
                return compression;
            }
        }
        throw new IllegalArgumentException("'" + name + "' is not a compression type: use none, gzip, snappy, lz4 or"
                + " zstd");
    }
}
