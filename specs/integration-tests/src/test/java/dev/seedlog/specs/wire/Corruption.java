package dev.seedlog.specs.wire;

import java.util.Arrays;
import java.util.Random;

/** Changes bytes of messages. */
public final class Corruption {

    private Corruption() {
    }

    /** A copy with flipped bits, or with very large lengths and counts, at one to three places. */
    public static byte[] corrupted(byte[] bytes, Random random) {
        byte[] corrupted = bytes.clone();
        for (int i = random.nextInt(3); i >= 0 && corrupted.length > 0; i--) {
            int at = random.nextInt(corrupted.length);
            switch (random.nextInt(4)) {
                case 0 -> corrupted[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                case 1 -> corrupted[at] = (byte) random.nextInt();
                case 2 -> Arrays.fill(corrupted, at, Math.min(corrupted.length, at + 4), (byte) 0xFF);
                default -> {
                    // A large positive int32, or a large varint.
                    corrupted[at] = (byte) (random.nextBoolean() ? 0x7F : 0x87);
                    Arrays.fill(corrupted, at + 1, Math.min(corrupted.length, at + 4), (byte) 0xFF);
                    if (at + 4 < corrupted.length) {
                        corrupted[at + 4] = (byte) random.nextInt(8);
                    }
                }
            }
        }
        return corrupted;
    }
}
