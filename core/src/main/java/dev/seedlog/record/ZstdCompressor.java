package dev.seedlog.record;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.ZstdCompressCtx;
import java.nio.ByteBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Compresses to a single Zstandard frame (RFC 8878). The frame header includes the content size if all input is
 * supplied in one call.
 */
final class ZstdCompressor extends Compressor {

    private static final int CHUNK_BYTES = 128 * 1_024;
    /** Without the content size, the levels above this one allocate hundreds of megabytes. */
    private static final int MAX_STREAMING_LEVEL = 19;

    private final ZstdCompressCtx context = new ZstdCompressCtx();
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private final int level;
    private final ZstdStream stream;
    private EndDirective directive = EndDirective.CONTINUE;
    private boolean started;

    ZstdCompressor(int level) {
        this.level = level;
        this.stream = new ZstdStream((to, from) -> context.compressByteBufferStream(to, from, directive),
                (to, from) -> context.compressDirectByteBufferStream(to, from, directive));
    }

    @Override
    int begin(MutableDirectBuffer target, int targetOffset) {
        context.reset();
        started = false;
        return targetOffset;
    }

    @Override
    int add(byte[] source, int from, int lengthBytes, boolean last, MutableDirectBuffer target, int targetOffset) {
        if (!started) {
            started = true;
            context.setLevel(last ? level : Math.min(level, MAX_STREAMING_LEVEL));
        }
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

    @Override
    void close() {
        context.close();
    }
}
