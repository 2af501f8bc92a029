package dev.seedlog.record;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.util.zip.Inflater;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;
import org.jspecify.annotations.Nullable;

/** Selects the compression codec implementations. A codec's library is loaded by {@link #tryLoad}. */
public final class CodecInstances {

    private final boolean pureJava;
    private final @Nullable Compression missing;

    private CodecInstances(boolean pureJava, @Nullable Compression missing) {
        this.pureJava = pureJava;
        this.missing = missing;
    }

    /** Implementations that return the same bytes on every host, for simulated runs. */
    public static CodecInstances pureJava() {
        return new CodecInstances(true, null);
    }

    /** The fastest implementations on this host. */
    public static CodecInstances fastest() {
        return new CodecInstances(false, null);
    }

    /** The same implementations on a simulated host that cannot load one codec's library. */
    public CodecInstances without(Compression compression) {
        return new CodecInstances(pureJava, compression);
    }

    /**
     * Loads a codec's library, unless that was tried before. The JVM remembers a failure.
     *
     * @return the reason why the codec is unavailable on this host; null if it is available
     */
    public @Nullable String tryLoad(Compression compression) {
        if (compression == missing) {
            return "the library is missing";
        }
        try {
            switch (compression) {
                case GZIP -> new Inflater().end();
                case SNAPPY -> SnappyCompressor.loadLibrary();
                case LZ4 -> {
                    lz4();
                    xxHash();
                }
                case ZSTD -> new ZstdDecompressCtx().close();
                default -> {
                    // Uncompressed batches need no library.
                }
            }
            return null;
        } catch (LinkageError e) {
            return e.toString().replace('\n', ' ');
        }
    }

    LZ4Factory lz4() {
        return pureJava ? LZ4Factory.safeInstance() : LZ4Factory.fastestInstance();
    }

    XXHashFactory xxHash() {
        return pureJava ? XXHashFactory.safeInstance() : XXHashFactory.fastestInstance();
    }
}
