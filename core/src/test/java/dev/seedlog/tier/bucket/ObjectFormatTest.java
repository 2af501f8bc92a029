package dev.seedlog.tier.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.EpochEntry;
import dev.seedlog.log.segment.AbortedTransaction;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Manifests and indexes survive their encoding, and no changed byte of them is believed. */
class ObjectFormatTest {
    private static final SegmentName NAME = new SegmentName(10, 20, 3, 4, -2);
    private static final SegmentIndex INDEX = new SegmentIndex(NAME, 12, 1_000,
            List.of(new Chunk(0, 70, 15, 500, 9), new Chunk(70, 30, 20, 400, 8)),
            List.of(new EpochEntry(2, 10), new EpochEntry(3, 15)), List.of(new AbortedTransaction(7, 11, 25, 26)),
            BufferSlice.of(new byte[] {1, 2}));
    private static final PartitionManifest MANIFEST = new PartitionManifest(
            new TopicDescription("orders", new Uuid(1, 2), 6, new TreeMap<>(Map.of("retention.ms", "-1"))), 5, 4, 77,
            false, 3, RemoteSegments.emptyAt(12).with(INDEX.toSegment(INDEX.encode()), INDEX.epochs()));

    @Test
    void objectsAreDecodedAsTheyWereEncoded() {
        assertEquals(INDEX, SegmentIndex.decode(INDEX.encode()));
        assertEquals(MANIFEST, PartitionManifest.decode(MANIFEST.encode()));
        PartitionManifest restored = MANIFEST.restoredAs(MANIFEST.topic(), "s3://lost/topics/a/5");
        assertEquals(restored, PartitionManifest.decode(restored.encode()));
    }

    /** Buckets outlive releases. A change of these bytes needs a new version of the format. */
    @Test
    void theFormatStays() {
        assertEquals(List.of(-498206715, 189039486),
                List.of(ObjectFormat.checksumIn(INDEX.encode()), ObjectFormat.checksumIn(MANIFEST.encode())));
        assertEquals("00000000000000000010-20-3-4-fffffffffffffffe", NAME.toString());
    }

    @Test
    void eachFlippedBitAndEachCutIsCorruption() {
        assertCorruptionIsFound(INDEX.encode(), SegmentIndex::decode);
        assertCorruptionIsFound(MANIFEST.encode(), PartitionManifest::decode);
    }

    private static void assertCorruptionIsFound(byte[] encoded, Consumer<byte[]> decode) {
        for (int bit = 0; bit < encoded.length * Byte.SIZE; bit++) {
            byte[] flipped = encoded.clone();
            flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            for (byte[] bad : List.of(flipped, Arrays.copyOf(encoded, bit / Byte.SIZE))) {
                assertEquals(StoreError.Kind.CORRUPT,
                        assertThrows(BadObjectException.class, () -> decode.accept(bad)).at("url").kind());
            }
        }
    }

    @Test
    void onlyTheKeysOfSegmentsHaveASegmentName() {
        assertEquals(NAME, SegmentName.ofKey("topics/a/0/" + NAME + ".index"));
        for (String file : List.of("manifest", NAME + ".bak", "x" + NAME + ".log", "9" + NAME.toString().substring(1)
                + ".log")) {
            assertNull(SegmentName.ofKey("topics/a/0/" + file));
        }
    }
}
