package dev.seedlog.log.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.DirectBytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class OffsetMapTest {

    private OffsetMap map(int pages) {
        int[] left = {pages};
        return new OffsetMap(size -> {
            if (left[0]-- == 0) {
                throw new OutOfMemoryError("none");
            }
            return ByteBuffer.allocateDirect(size);
        });
    }

    private static boolean put(OffsetMap map, long name, long offset) {
        return map.put(hashOf(name), offset);
    }

    private static long get(OffsetMap map, long name) {
        return map.offsetOf(hashOf(name));
    }

    private static KeyHash hashOf(long name) {
        return hashOf(ByteBuffer.allocate(Long.BYTES).putLong(name).array(), Long.BYTES);
    }

    /** Hashes a key in pieces, with the secret of the reference implementation's vectors: 0, 1, 2 ... 15. */
    private static KeyHash hashOf(byte[] key, int pieceBytes) {
        KeyHash hash = new KeyHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L);
        hash.begin();
        for (int at = 0; at < key.length; at += pieceBytes) {
            hash.accept(new UnsafeBuffer(key), at, Math.min(pieceBytes, key.length - at));
        }
        hash.finish();
        return hash;
    }

    @Test
    void theHashMatchesTheReferenceTestVectors() {
        assertEquals("a3817f04ba25a8e66df67214c7550293", hex(hashOf(new byte[0], 1)));
        assertEquals("da87c1d86b99af44347659119b22fc45", hex(hashOf(new byte[1], 1)));
        assertEquals("5493e99933b0a8117e08ec0f97cfc3d9",
                hex(hashOf(HexFormat.of().parseHex("000102030405060708090a0b0c0d0e"), 15)));
    }

    @Test
    void theHashDoesNotDependOnHowTheKeyIsSplit() {
        byte[] key = "a key that is longer than a few words".getBytes(StandardCharsets.UTF_8);
        for (int pieceBytes = 1; pieceBytes < key.length; pieceBytes++) {
            assertEquals(hex(hashOf(key, key.length)), hex(hashOf(key, pieceBytes)), "pieces of " + pieceBytes);
        }
    }

    private static String hex(KeyHash hash) {
        return "%016x%016x".formatted(Long.reverseBytes(hash.low()), Long.reverseBytes(hash.high()));
    }

    @Test
    void theNewestOffsetOfEachKeyIsFound() {
        OffsetMap map = map(100);
        map.begin(20_000, 1 << 20, 0.9);
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 10_000; i++) {
                assertTrue(put(map, i, round * 10_000 + i));
            }
        }
        assertEquals(10_000, map.size());
        for (int i = 0; i < 10_000; i++) {
            assertEquals(10_000 + i, get(map, i));
        }
        assertEquals(OffsetMap.NONE, get(map, 10_000));
    }

    @Test
    void rejectsNewKeysWhenTheMapIsFull() {
        OffsetMap map = map(100);
        map.begin(1_000_000, 24 * 1_000, 0.9);
        int taken = 0;
        while (put(map, taken, taken)) {
            taken++;
        }
        assertEquals(900, taken);
        assertTrue(put(map, 5, 2_000), "an existing key needs no space");
        assertEquals(2_000, get(map, 5));
        assertEquals(OffsetMap.NONE, get(map, taken));
    }

    @Test
    void limitsTheMapToTheAvailableMemory() {
        OffsetMap map = map(1);
        map.begin(100_000, 24 * 100_000, 0.9);
        int taken = 0;
        while (put(map, taken, taken)) {
            taken++;
        }
        assertFalse(taken > 4_096, "keys " + taken);
        for (int i = 0; i < taken; i++) {
            assertEquals(i, get(map, i));
        }
    }

    @Test
    void releasingOrRestartingTheMapFreesItsPages() {
        OffsetMap map = map(2);
        Runnable begin = () -> map.begin(10, 1 << 20, 0.9);
        begin.run();
        put(map, 1, 1);
        assertTrue(DirectBytes.freedBy(begin) > 0);
        put(map, 1, 1);
        assertTrue(DirectBytes.freedBy(map::release) > 0);
    }
}
