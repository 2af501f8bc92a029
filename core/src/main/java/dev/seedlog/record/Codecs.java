package dev.seedlog.record;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The compressors and decompressors of a shard. They are created when first used, and each works on one batch at a
 * time.
 */
public final class Codecs implements AutoCloseable {

    /** A compressor has native memory, and the owner of a topic can choose from 131,000 levels of zstd. */
    static final int MAX_LEVELS = 4;
    /** The largest block of LZ4. */
    private static final int MAX_KEPT_BYTES = 1 << 22;
    /** LZ4 and snappy each have an array for their input, and one for their output. */
    private static final int SCRATCH_ARRAYS = 4;

    private final CodecInstances instances;
    private final int maxBlockBytes;
    private final Map<Compression, Decompressor> decompressors = new EnumMap<>(Compression.class);
    private final Map<Compression, Map<Integer, Compressor>> compressors = new EnumMap<>(Compression.class);
    private final List<Codecs> others = new ArrayList<>(0);
    private @Nullable Codecs second;

    /** Codecs with these implementations, for blocks of any size. */
    public Codecs(CodecInstances instances) {
        this(instances, Integer.MAX_VALUE);
    }

    /**
     * Codecs with these implementations.
     *
     * @param maxBlockBytes the limit for a decompressed block of snappy, whose format has none; a rewritten
     *     batch may have twice that size
     */
    public Codecs(CodecInstances instances, int maxBlockBytes) {
        this.maxBlockBytes = maxBlockBytes;
        this.instances = instances;
    }

    /** A new set for work that takes several turns, while these work on other batches. It is closed with these. */
    public Codecs another() {
        Codecs another = new Codecs(instances, maxBlockBytes);
        others.add(another);
        return another;
    }

    /** The set for the one request at a time that takes several turns. */
    public Codecs second() {
        if (second == null) {
            second = another();
        }
        return second;
    }

    /** The limit for the result of a rewrite, which is in memory. It is independent of what a topic allows. */
    public int maxRewrittenBytes() {
        return (int) Math.min(Integer.MAX_VALUE, 2L * maxBlockBytes);
    }

    /** The size up to which a scratch array stays for the next batch. */
    int keptBytes() {
        return Math.min(MAX_KEPT_BYTES, maxBlockBytes / SCRATCH_ARRAYS);
    }

    Decompressor decompressor(Compression compression) {
        Decompressor decompressor = decompressors.get(compression);
        if (decompressor == null) {
            decompressor = newDecompressor(compression);
            decompressors.put(compression, decompressor);
        }
        return decompressor;
    }

    Compressor compressor(Compression compression, int level) {
        Map<Integer, Compressor> byLevel = compressors.get(compression);
        if (byLevel == null) {
            byLevel = new TreeMap<>();
            compressors.put(compression, byLevel);
        }
        Compressor compressor = byLevel.get(level);
        if (compressor == null) {
            if (byLevel.size() == MAX_LEVELS) {
                byLevel.values().forEach(Compressor::close);
                byLevel.clear();
            }
            compressor = newCompressor(compression, level);
            byLevel.put(level, compressor);
        }
        return compressor;
    }

    private Decompressor newDecompressor(Compression compression) {
        return switch (compression) {
            case GZIP -> new GzipDecompressor();
            case SNAPPY -> new SnappyDecompressor(maxBlockBytes);
            case LZ4 -> new Lz4Decompressor(instances);
            case ZSTD -> new ZstdDecompressor();
            case NONE -> throw new IllegalArgumentException("an uncompressed batch has no codec");
        };
    }

    private Compressor newCompressor(Compression compression, int level) {
        return switch (compression) {
            case GZIP -> new GzipCompressor(level);
            case SNAPPY -> new SnappyCompressor();
            case LZ4 -> new Lz4Compressor(instances, level);
            case ZSTD -> new ZstdCompressor(level);
            case NONE -> throw new IllegalArgumentException("an uncompressed batch has no codec");
        };
    }

    /** Releases native memory. Readers and builders that use these codecs become invalid. */
    @Override
    public void close() {
        for (Decompressor decompressor : decompressors.values()) {
            decompressor.close();
        }
        for (Map<Integer, Compressor> byLevel : compressors.values()) {
            for (Compressor compressor : byLevel.values()) {
                compressor.close();
            }
        }
        decompressors.clear();
        compressors.clear();
        others.forEach(Codecs::close);
    }
}
