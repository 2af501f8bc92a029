package dev.seedlog.log.compaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.ZstdCompressCtx;
import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.LogInternals;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.CodecMemory;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.Compression;
import dev.seedlog.record.CompressionLevels;
import dev.seedlog.record.MutableRecordBatch;
import dev.seedlog.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A producer's small batches can be large when the cleaner reads or rewrites them. */
class HostileCompactionTest {
    private static final int LENGTH_AT = 8;
    private static final int ATTRIBUTES_AT = 21;

    private final CompactedLog compacted = CompactedLog.fresh();

    private void allowSegmentsOf(int sizeBytes) {
        compacted.world.config = compacted.world.config.withSegmentBytes(sizeBytes);
        compacted.log.updateConfig(compacted.world.config);
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void compactingOneBatchCanSpanManyEventLoopIterations(Compression compression) {
        int pieces = 16;
        String large = "x".repeat(pieces << 16);
        compacted.sliceWork = 1;
        compacted.patienceTurns = 2_000;
        compacted.startCleaner();
        compacted.compression = compression;
        allowSegmentsOf(4 << 20);
        compacted.put(large + "=old", "a=" + large, "b", large + "=new");
        allowSegmentsOf(600);
        compacted.roll();

        compacted.world.nowMs += CompactedLog.BACKOFF_MS;
        compacted.turns(2);
        int turns = 0;
        for (; LogInternals.compaction(compacted.log) != null && turns < compacted.patienceTurns; turns++) {
            compacted.turn();
        }

        assertTrue(turns > 3 * pieces, "the compaction took " + turns + " turns");
        assertEquals("[1:a=large, 2:b, 3:large=new]", compacted.entries().toString().replace(large, "large"));
    }

    @Test
    void aBatchThatWouldGrowTooMuchWhenRecompressedIsNotRewritten() {
        allowSegmentsOf(4 << 20);
        compacted.put(batchWithDistantRepetitions());
        allowSegmentsOf(600);
        compacted.roll();
        long sizeBytes = compacted.log.sizeBytes();

        compacted.clean();

        assertEquals(sizeBytes, compacted.log.sizeBytes());
    }

    @Test
    void aBatchAboveTheMemoryLimitIsNotRewritten() {
        compacted.codecs = new Codecs(CodecInstances.pureJava(), new CodecMemory(1 << 16, null));
        compacted.startCleaner();
        allowSegmentsOf(4 << 20);
        compacted.put("a=old", "b=" + "x".repeat(1 << 18), "a=new");
        allowSegmentsOf(600);
        compacted.roll();
        long sizeBytes = compacted.log.sizeBytes();

        compacted.clean();

        assertEquals(sizeBytes, compacted.log.sizeBytes());
    }

    /**
     * Builds a batch that grows when recompressed, because its random bytes repeat at a distance beyond our
     * compressor's window. A tombstone forces the cleaner to rewrite the batch.
     */
    private byte[] batchWithDistantRepetitions() {
        byte[] random = new byte[2_500_000];
        new Random(1).nextBytes(random);
        BatchBuilder builder = new BatchBuilder(compacted.codecs, CompressionLevels.DEFAULT);
        for (byte key = 0; key < 8; key++) {
            builder.append(compacted.world.nowMs, BufferSlice.of(new byte[] {key}), BufferSlice.of(random));
        }
        builder.append(compacted.world.nowMs, BufferSlice.of(new byte[] {-1}), null);
        byte[] plain = builder.build().toByteArray();
        try (ZstdCompressCtx zstd = new ZstdCompressCtx().setLevel(1).setLong(23)) {
            byte[] records = zstd.compress(Arrays.copyOfRange(plain, RecordBatch.HEADER_SIZE_BYTES, plain.length));
            ByteBuffer batch = ByteBuffer.allocate(RecordBatch.HEADER_SIZE_BYTES + records.length)
                    .put(plain, 0, RecordBatch.HEADER_SIZE_BYTES).put(records);
            batch.putInt(LENGTH_AT, batch.capacity() - LENGTH_AT - Integer.BYTES)
                    .putShort(ATTRIBUTES_AT, (short) Compression.ZSTD.id());
            new MutableRecordBatch().wrap(new UnsafeBuffer(batch.array()), 0).sealCrc();
            return batch.array();
        }
    }
}
