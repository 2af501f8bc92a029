package dev.seedlog.record;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses Zstandard (RFC 8878), including several concatenated frames.
 *
 * <p>The library keeps recent output in a native buffer of up to 128 MiB ({@link ZstdWindow}), which a 4 kB batch can
 * fill. The operating system allocates the buffer's pages as they are written, so the resident size is the smaller of
 * the buffer size and the output so far. Above {@link #UNRESERVED_BYTES}, this class reserves that memory from a
 * node-wide budget, and frees the buffer after the batch. Small batches need no reservation at any compression level.
 */
final class ZstdDecompressor extends Decompressor {

    /** The window of the default compression level. */
    private static final int UNRESERVED_BYTES = 2 << 20;
    private static final int BLOCK_BYTES = 32 * 1_024;
    private static final int PIECE_BYTES = 16 * 1_024;

    private final CodecMemory memory;
    private final ZstdStream stream = new ZstdStream((to, from) -> context().decompressByteBufferStream(to, from),
            (to, from) -> context().decompressDirectByteBufferStream(to, from));
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
    /** The library's native state; null until it is needed, and after it has been freed. */
    private @Nullable ZstdDecompressCtx context;
    /** The size of the context's native buffer, which is the largest window that the context has seen. */
    private int bufferBytes;
    /** The output of the current frame so far. */
    private long frameBytes;

    // The library reads heap buffers. A view of an array is kept until another array is used.
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private boolean frameOpen;
    private boolean isFirstFrame;

    ZstdDecompressor(CodecMemory memory) {
        this.memory = memory;
    }

    private ZstdDecompressCtx context() {
        if (context == null) {
            context = new ZstdDecompressCtx();
        }
        return context;
    }

    @Override
    protected void beginStream() {
        endStream();
        context().reset();
        piece.position(piece.limit());
    }

    @Override
    protected void releaseStream(int keptBytes) {
        endStream();
        if (piece.capacity() > keptBytes) {
            piece = ByteBuffer.allocate(0);
        }
    }

    @Override
    int nextBlock() {
        try {
            while (true) {
                if (!piece.hasRemaining() && source.remaining() > 0) {
                    nextPiece();
                }
                boolean inputLeft = piece.hasRemaining();
                if (!inputLeft && !frameOpen) {
                    endStream();
                    return 0;
                }
                if (!frameOpen) {
                    beginFrame();
                }
                block.clear();
                frameOpen = !stream.advance(block, piece);
                if (block.position() > 0) {
                    countOutput(block.position());
                    return block.position();
                }
                if (!inputLeft && frameOpen) {
                    throw malformed("zstd", "it ends early");
                }
            }
        } catch (ZstdException e) {
            throw malformed("zstd", String.valueOf(e.getMessage()));
        }
    }

    private void beginFrame() {
        int windowBytes = ZstdWindow.bytesOf(piece);
        if (isFirstFrame && bufferBytes > Math.max(windowBytes, UNRESERVED_BYTES)) {
            // The library would fill the larger buffer of an earlier batch, so this batch would need a reservation.
            close();
        }
        isFirstFrame = false;
        bufferBytes = Math.max(bufferBytes, windowBytes);
        frameBytes = 0;
    }

    private void countOutput(int lengthBytes) {
        frameBytes += lengthBytes;
        long residentBytes = Math.min(frameBytes, bufferBytes);
        if (residentBytes > UNRESERVED_BYTES) {
            memory.requireNative(residentBytes);
        }
    }

    private void endStream() {
        isFirstFrame = true;
        frameOpen = false;
        if (memory.hasNativeReservation()) {
            close();
        }
    }

    private void nextPiece() {
        int lengthBytes = Math.min(PIECE_BYTES, source.remaining());
        source.take(lengthBytes);
        if (piece.array() != source.array()) {
            piece = ByteBuffer.wrap(source.array());
        }
        piece.limit(source.arrayOffset() + lengthBytes).position(source.arrayOffset());
    }

    @Override
    byte[] block() {
        return block.array();
    }

    @Override
    void freeIfIdle() {
        if (!frameOpen) {
            close();
        }
    }

    @Override
    void close() {
        if (context != null) {
            context.close();
            context = null;
        }
        bufferBytes = 0;
        memory.releaseNative();
    }
}
