package dev.seedlog.record;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.ZstdCompressCtx;
import java.nio.ByteBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Compresses to a single Zstandard frame (RFC 8878). The frame header includes the content size if all input is
 * supplied in one call.
 *
 * <p>A topic's owner chooses the compression level, and the library's high levels would allocate hundreds of megabytes
 * of native memory for a large batch. This class limits the window and the match tables, so that any level needs at
 * most about 6 MiB. The limits do not affect the default level, or batches of up to 256 KiB.
 */
final class ZstdCompressor extends Compressor {

    private static final int CHUNK_BYTES = 128 * 1_024;
    /** Up to this input size, the library's own parameters need no more memory than the limits below. */
    private static final int SMALL_INPUT_BYTES = 256 * 1_024;
    private static final int MAX_WINDOW_LOG = 20;
    private static final int MAX_HASH_LOG = 18;
    private static final int MAX_CHAIN_LOG = 19;

    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private final ZstdStream stream;
    /** The library's native state; null until it is needed, and after it has been freed. */
    private @Nullable ZstdCompressCtx context;
    private int level;
    private EndDirective directive = EndDirective.CONTINUE;
    private Frame frame = Frame.NONE;

    /** The state of the current frame. */
    private enum Frame {
        /** The last frame is complete or was discarded. {@link #begin} leads to EMPTY. */
        NONE,
        /** The frame has no input yet. The first piece leads to OPEN, or to NONE if it is also the last piece. */
        EMPTY,
        /** The native context holds part of the frame. */
        OPEN
    }

    ZstdCompressor() {
        this.stream = new ZstdStream((to, from) -> context().compressByteBufferStream(to, from, directive),
                (to, from) -> context().compressDirectByteBufferStream(to, from, directive));
    }

    private ZstdCompressCtx context() {
        if (context == null) {
            context = new ZstdCompressCtx();
        }
        return context;
    }

    /** Sets the compression level of the next frame. */
    ZstdCompressor level(int compressionLevel) {
        level = compressionLevel;
        return this;
    }

    @Override
    int begin(MutableDirectBuffer target, int targetOffset) {
        frame = Frame.EMPTY;
        return targetOffset;
    }

    @Override
    int add(byte[] source, int from, int lengthBytes, boolean last, MutableDirectBuffer target, int targetOffset) {
        if (frame == Frame.NONE) {
            throw new IllegalStateException("the zstd frame has already ended");
        }
        if (frame == Frame.EMPTY) {
            context().reset();
            context().setLevel(level);
            if (level > CompressionLevels.ZSTD_DEFAULT && (!last || lengthBytes > SMALL_INPUT_BYTES)) {
                context().setWindowLog(MAX_WINDOW_LOG).setHashLog(MAX_HASH_LOG).setChainLog(MAX_CHAIN_LOG);
            }
        }
        frame = last ? Frame.NONE : Frame.OPEN;
        ByteBuffer piece = ByteBuffer.wrap(source, from, lengthBytes);
        directive = last ? EndDirective.END : EndDirective.CONTINUE;
        int at = targetOffset;
        boolean flushed;
        do {
            flushed = stream.advance(chunk.clear(), piece);
            target.putBytes(at, chunk.array(), 0, chunk.position());
            at += chunk.position();
        } while (last ? !flushed : piece.hasRemaining());
        return at;
    }

    /** Discards an unfinished frame. */
    void abandon() {
        frame = Frame.NONE;
    }

    /** Frees the native memory, unless a frame is unfinished. The next frame allocates it again. */
    void freeIfIdle() {
        if (frame != Frame.OPEN) {
            close();
        }
    }

    @Override
    void close() {
        if (context != null) {
            context.close();
            context = null;
        }
    }
}
