package dev.seedlog.record;

import java.io.IOException;
import org.xerial.snappy.Snappy;

/**
 * Decompresses Snappy. Accepts both blocks in the xerial framing, which the Java client sends, and a single unframed
 * block, which librdkafka sends.
 *
 * <p>The framing consists of an 8-byte magic number, two int32 version fields, and then the blocks, each preceded by
 * its int32 length. Streams may be concatenated, so another magic number may appear where a length is expected.
 */
final class SnappyDecompressor extends Decompressor {

    static final int HEADER_BYTES = 16;
    /** The first four bytes of the magic. As a length they would be negative. */
    static final int MAGIC_HEAD = 0x82534E41;
    /** The last four bytes of the magic. */
    static final int MAGIC_TAIL = 0x50505900;

    /** The largest compression ratio: a copy of up to 64 bytes takes at least 3 bytes. */
    private static final int HIGHEST_RATIO = 22;

    private final ScratchArray block = new ScratchArray();
    private final CodecMemory memory;

    private boolean framed;
    private boolean started;

    SnappyDecompressor(CodecMemory memory) {
        this.memory = memory;
    }

    @Override
    protected void beginStream() {
        started = false;
    }

    @Override
    protected void releaseStream(int keptBytes) {
        block.trim(keptBytes);
    }

    @Override
    int nextBlock() {
        if (!started) {
            started = true;
            framed = takeHeader();
            if (!framed && source.remaining() > 0) {
                return uncompress(source.remaining());
            }
        }
        while (source.remaining() > 0) {
            int lengthBytes = source.takeIntBigEndian();
            if (lengthBytes == MAGIC_HEAD) {
                source.skip(HEADER_BYTES - Integer.BYTES);
                continue;
            }
            int produced = uncompress(lengthBytes);
            if (produced > 0) {
                return produced;
            }
        }
        return 0;
    }

    private boolean takeHeader() {
        if (source.remaining() < HEADER_BYTES) {
            return false;
        }
        int head = source.takeIntBigEndian();
        int tail = source.takeIntBigEndian();
        if (head != MAGIC_HEAD || tail != MAGIC_TAIL) {
            source.giveBack(Long.BYTES);
            return false;
        }
        int version = source.takeIntBigEndian();
        if (version < 1) {
            throw malformed("snappy", "unsupported framing version " + version);
        }
        source.skip(Integer.BYTES);
        return true;
    }

    private int uncompress(int lengthBytes) {
        // The block is about as large, and a copy from direct memory must not be made in vain.
        memory.requireBlock(Math.min(lengthBytes, source.remaining()));
        source.take(lengthBytes);
        try {
            int size = Snappy.uncompressedLength(source.array(), source.arrayOffset(), lengthBytes);
            if (size < 0 || size > (long) HIGHEST_RATIO * lengthBytes) {
                throw malformed("snappy", lengthBytes + " bytes declare an uncompressed size of "
                        + Integer.toUnsignedLong(size));
            }
            if (size > limitBytes) {
                throw new BadBatchException(BatchError.TOO_LARGE, "a snappy block decompresses to " + size + " bytes,"
                        + " more than the " + limitBytes + " allowed");
            }
            memory.requireBlock(size);
            return Snappy.uncompress(source.array(), source.arrayOffset(), lengthBytes, block.atLeast(size), 0);
        } catch (IOException e) {
            throw malformed("snappy", "a block is corrupt");
        }
    }

    @Override
    byte[] block() {
        return block.bytes();
    }
}
