package dev.seedlog.record;

import org.agrona.MutableDirectBuffer;

/** Compresses one stream at a time into an expandable buffer, reusing its working memory between streams. */
abstract class Compressor {

    /**
     * Starts a stream. An unfinished one is discarded.
     *
     * @return the position in the target after the stream's header
     */
    abstract int begin(MutableDirectBuffer target, int targetOffset);

    /**
     * Compresses the next piece of the stream. Its bytes may be overwritten after the call.
     *
     * @param last whether the stream ends with this piece
     * @return the position in the target after the written bytes
     */
    abstract int add(byte[] source, int from, int lengthBytes, boolean last, MutableDirectBuffer target,
            int targetOffset);

    /** Releases native memory. The compressor cannot be used afterwards. */
    void close() {
    }
}
