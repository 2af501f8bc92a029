package dev.seedlog.real;

import dev.seedlog.env.RandomSource;
import java.nio.ByteBuffer;

/** Provides unpredictable random numbers, which are read from the operating system in blocks. */
public final class SystemRandom implements RandomSource {

    private static final int BLOCK_BYTES = 512;

    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).limit(0);

    @Override
    public long nextLong() {
        if (!block.hasRemaining()) {
            Entropy.fill(block.array());
            block.clear();
        }
        return block.getLong();
    }

    @Override
    public RandomSource fork(String stream) {
        return new SystemRandom();
    }
}
