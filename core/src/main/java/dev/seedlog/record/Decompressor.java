package dev.seedlog.record;

import org.agrona.DirectBuffer;

/**
 * Decompresses a stream block by block, reusing its working memory.
 *
 * <p>The memory allocated for a block is bounded by the amount of compressed input that is actually present, rather
 * than by a length that the stream declares.
 */
abstract class Decompressor {

    /** The compressed bytes. */
    protected final SourceBytes source = new SourceBytes();

    /** The limit for the decompressed size of the stream. */
    protected int limitBytes;

    /**
     * Starts a stream of at most {@code limit} decompressed bytes. The source must not change until the end of the
     * stream.
     */
    final void begin(DirectBuffer buffer, int offset, int lengthBytes, int limit) {
        source.wrap(buffer, offset, lengthBytes);
        limitBytes = limit;
        beginStream();
    }

    /** Drops the source, and own arrays above {@code keptBytes}. The stream cannot continue. */
    final void release(int keptBytes) {
        source.release(keptBytes);
        releaseStream(keptBytes);
    }

    /** Does the codec's part of {@link #release}. */
    protected abstract void releaseStream(int keptBytes);

    /** Resets the state of the previous stream. */
    protected abstract void beginStream();

    /**
     * Decompresses the next block into {@link #block()}.
     *
     * @return its size; 0 at the end of the stream
     * @throws BadBatchException if the stream is malformed or incomplete
     */
    abstract int nextBlock();

    /** The array with the last block. */
    abstract byte[] block();

    /** Frees large native allocations, unless a stream needs them. The next stream allocates them again. */
    void freeIfIdle() {
    }

    /** Releases native memory. The decompressor cannot be used afterwards. */
    void close() {
    }

    /**
     * The exception for a malformed stream. Producers receive the reason, so it is part of a simulation's trace. Do not
     * pass a library's message if that message can depend on the locale, the JDK or the host's zlib.
     */
    protected static BadBatchException malformed(String codec, String why) {
        return new BadBatchException(BatchError.INVALID, "the " + codec + " stream is malformed: " + why);
    }
}
