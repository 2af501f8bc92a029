package dev.seedlog.tier.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.GoldenFile;
import dev.seedlog.base.GoldenSamples;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.segment.AbortedTransaction;
import dev.seedlog.metadata.storage.FencingToken;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Manifests and indexes survive their encoding, and no changed byte of them is believed. */
class ObjectFormatTest {
    private static final ClusterClaim CLAIM = new ClusterClaim("cluster-id");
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

    @Test
    void theIndexMatchesItsGoldenFile() {
        assertEquals(INDEX, SegmentIndex.decode(GoldenFile.assertMatches("object-index-v1.bin", INDEX.encode())));
    }

    @Test
    void theManifestMatchesItsGoldenFile() {
        assertEquals(MANIFEST,
                PartitionManifest.decode(GoldenFile.assertMatches("object-manifest-v1.bin", MANIFEST.encode())));
    }

    @Test
    void theRestoredManifestMatchesItsGoldenFile() {
        PartitionManifest restored = MANIFEST.restoredAs(MANIFEST.topic(), "s3://lost/topics/a/5");
        assertEquals(restored,
                PartitionManifest.decode(GoldenFile.assertMatches("object-restored-v1.bin", restored.encode())));
    }

    @Test
    void theGoldenFilesHaveEveryField() {
        RemoteSegments segments = MANIFEST.segments().restoredFrom("s3://lost/topics/a/5");
        var disabled = new PartitionManifest(MANIFEST.topic(), 5, 4, 77, true, 3, segments);
        GoldenSamples.assertUseEveryField(CLAIM, INDEX, disabled, segments.all());

        assertEquals(disabled, PartitionManifest
                .decode(GoldenFile.assertMatches("object-manifest-v1-all-fields.bin", disabled.encode())));
    }

    @Test
    void theClusterClaimMatchesItsGoldenFile() {
        assertEquals(CLAIM, ClusterClaim.decode(GoldenFile.assertMatches("object-cluster-v1.bin", CLAIM.encode())));
    }

    @Test
    void theKeysMatchTheirGoldenFile() {
        String prefix = BucketLayout.partitionPrefix(new TopicPartition("orders", 5), new Uuid(1, 2));
        String keys = String.join("\n", BucketLayout.CLUSTER, BucketLayout.FENCING_TOKENS + new FencingToken(7, 8),
                BucketLayout.PROBES, BucketLayout.DELETED + BucketLayout.topicPart("orders", new Uuid(1, 2)),
                prefix + BucketLayout.MANIFEST, prefix + BucketLayout.RESTORED, prefix + NAME + BucketLayout.LOG_SUFFIX,
                prefix + NAME + BucketLayout.INDEX_SUFFIX, prefix + NAME + BucketLayout.VERIFIED_SUFFIX, "");
        GoldenFile.assertMatches("object-keys-v1.txt", keys.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void eachFlippedBitAndEachCutIsCorruption() {
        assertCorruptionIsFound(CLAIM.encode(), ClusterClaim::decode);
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
