package dev.seedlog.record;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A shard's record batch compressors and decompressors. They are created when first used, and each works on one batch
 * at a time.
 */
public final class Codecs implements AutoCloseable {

    /** Limits the cached gzip and LZ4 compressors, because topic owners choose the compression levels. */
    static final int MAX_LEVELS = 4;
    /** The largest block of LZ4. */
    private static final int MAX_KEPT_BYTES = 1 << 22;
    /** The sets for long work are idle most of the time. */
    private static final int OTHERS_KEPT_BYTES = 1 << 17;

    private final CodecInstances instances;
    private final CodecMemory memory;
    private final int keptBytes;
    private final Map<Compression, Decompressor> decompressors = new EnumMap<>(Compression.class);
    private final Map<Compression, Map<Integer, Compressor>> compressors = new EnumMap<>(Compression.class);
    private final List<Codecs> others = new ArrayList<>(0);
    private @Nullable Codecs second;
    /** One instance serves all levels, because each instance can have megabytes of native memory. */
    private @Nullable ZstdCompressor zstd;

    /** Codecs with these implementations, for blocks of any size. */
    public Codecs(CodecInstances instances) {
        this(instances, new CodecMemory(Integer.MAX_VALUE, null));
    }

    /** Codecs with these implementations, within a limit of memory. */
    public Codecs(CodecInstances instances, CodecMemory memory) {
        this(instances, memory, Math.min(MAX_KEPT_BYTES, memory.ownBytes() / 2));
    }

    private Codecs(CodecInstances instances, CodecMemory memory, int keptBytes) {
        this.instances = instances;
        this.memory = memory;
        this.keptBytes = keptBytes;
    }

    /**
     * Creates a separate set of codecs for work that spans several event loop iterations, so that this set stays
     * available for other batches. Closing this set also closes the new set.
     */
    public Codecs another() {
        Codecs another = new Codecs(instances, memory.another(), OTHERS_KEPT_BYTES);
        others.add(another);
        return another;
    }

    /** The codecs for a request that spans several event loop iterations. Only one such request runs at a time. */
    public Codecs second() {
        if (second == null) {
            second = another();
        }
        return second;
    }

    /** The memory for the current batch. */
    public CodecMemory memory() {
        return memory;
    }

    /** The size up to which a scratch array stays for the next batch. */
    int keptBytes() {
        return keptBytes;
    }

    /** Whether this host can load a codec. Reading or building a batch without it throws {@link BadBatchException}. */
    public boolean isAvailable(Compression compression) {
        return instances.tryLoad(compression) == null;
    }

    private void requireAvailable(Compression compression) {
        if (!isAvailable(compression)) {
            throw new BadBatchException(BatchError.CODEC_UNAVAILABLE, "the " + compression.configName()
                    + " library cannot be loaded on this host; java.io.tmpdir must be writable and allow execution");
        }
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
        if (compression == Compression.ZSTD) {
            if (zstd == null) {
                requireAvailable(compression);
                zstd = new ZstdCompressor();
            }
            return zstd.level(level);
        }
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
        requireAvailable(compression);
        return switch (compression) {
            case GZIP -> new GzipDecompressor();
            case SNAPPY -> new SnappyDecompressor(memory);
            case LZ4 -> new Lz4Decompressor(instances);
            case ZSTD -> new ZstdDecompressor(memory);
            case NONE -> throw new IllegalArgumentException("an uncompressed batch has no codec");
        };
    }

    private Compressor newCompressor(Compression compression, int level) {
        requireAvailable(compression);
        return switch (compression) {
            case GZIP -> new GzipCompressor(level);
            case SNAPPY -> new SnappyCompressor();
            case LZ4 -> new Lz4Compressor(instances, level);
            case ZSTD, NONE -> throw new IllegalArgumentException(compression + " has no compressor per level");
        };
    }

    /** Discards the batch that is being compressed, if any, so that {@link #freeIdleMemory} can free the compressor. */
    public void abandonCompression() {
        if (zstd != null) {
            zstd.abandon();
        }
    }

    /**
     * Frees the native zstd memory of this set and of the sets created by {@link #another}, except where a batch is in
     * progress. The other codecs have little native memory.
     */
    public void freeIdleMemory() {
        decompressors.values().forEach(Decompressor::freeIfIdle);
        if (zstd != null) {
            zstd.freeIfIdle();
        }
        others.forEach(Codecs::freeIdleMemory);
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
        if (zstd != null) {
            zstd.close();
        }
        decompressors.clear();
        compressors.clear();
        others.forEach(Codecs::close);
    }
}
