package dev.seedlog.record;

import dev.seedlog.base.BufferSlice;
import org.agrona.concurrent.UnsafeBuffer;

/** Decompresses payloads other than record batches, such as client telemetry, into a reusable buffer. */
public final class PayloadDecompressor {

    private final Codecs codecs;
    private final ScratchArray scratch = new ScratchArray();

    /** Uses the codecs of a shard. */
    public PayloadDecompressor(Codecs codecs) {
        this.codecs = codecs;
    }

    /**
     * Decompresses a payload. The result is valid until the next call.
     *
     * @param limitBytes the limit for the decompressed size
     * @throws BadBatchException if the payload is malformed, or larger when it is decompressed
     */
    public BufferSlice decompress(Compression compression, BufferSlice payload, int limitBytes) {
        if (compression == Compression.NONE) {
            return payload;
        }
        scratch.trim(codecs.keptBytes());
        Decompressor decompressor = codecs.decompressor(compression);
        decompressor.begin(payload.buffer(), payload.offset(), payload.lengthBytes(), limitBytes);
        try {
            return readAll(decompressor, limitBytes);
        } finally {
            decompressor.release(codecs.keptBytes());
            codecs.memory().release();
        }
    }

    private BufferSlice readAll(Decompressor decompressor, int limitBytes) {
        int total = 0;
        for (int size = decompressor.nextBlock(); size > 0; size = decompressor.nextBlock()) {
            if (size > limitBytes - total) {
                throw new BadBatchException(BatchError.TOO_LARGE,
                        "the payload has more than " + limitBytes + " bytes when it is decompressed");
            }
            System.arraycopy(decompressor.block(), 0, scratch.grow(total + size, limitBytes), total, size);
            total += size;
        }
        return new BufferSlice(new UnsafeBuffer(scratch.bytes()), 0, total);
    }
}
