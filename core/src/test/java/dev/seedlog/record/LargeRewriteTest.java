package dev.seedlog.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.TestBatches.Plain;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rewriting a small batch needs little memory, even if its records are huge. */
class LargeRewriteTest {

    private static final int VALUE_BYTES = 32 << 20;
    private static final int MAX_BATCH_BYTES = 2 << 20;

    private final byte[] value = repeatingValue();
    private final RecordBatch small = TestBatches.wrap(TestBatches.batch(Compression.ZSTD,
            List.of(new Plain(TestBatches.NOW, null, value, List.of()))));
    private final BatchRewriter rewriter = new BatchRewriter(TestBatches.CODECS, CompressionLevels.DEFAULT,
            RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);

    private static byte[] repeatingValue() {
        byte[] bytes = new byte[VALUE_BYTES];
        for (int i = 0; i < bytes.length; i += 10_007) {
            bytes[i] = (byte) i;
        }
        return bytes;
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aRecordIsCompressedInPieces(Compression target) {
        long before = Allocations.ofThisThread();
        RecordBatch rewritten = TestBatches.wrap(rewriter.rewrite(small, target, MAX_BATCH_BYTES).toByteArray());
        assertLittleAllocatedSince(before);

        RecordReader reader = new RecordReader(TestBatches.CODECS, 2 * VALUE_BYTES).wrap(rewritten);
        assertTrue(reader.next());
        assertArrayEquals(value, reader.value().toByteArray());
    }

    @Test
    void theRewriteEndsWhenTheBatchIsTooLarge() {
        long before = Allocations.ofThisThread();
        BadBatchException rejection = assertThrows(BadBatchException.class,
                () -> rewriter.rewrite(small, Compression.NONE, MAX_BATCH_BYTES));
        assertLittleAllocatedSince(before);
        assertEquals(BatchError.TOO_LARGE, rejection.error());
    }

    @Test
    void theMemoryLimitsARewriteWhateverTheTopicAllows() {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava(), new CodecMemory(MAX_BATCH_BYTES, null))) {
            BatchRewriter limited = new BatchRewriter(codecs, CompressionLevels.DEFAULT,
                    RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
            BadBatchException rejection = assertThrows(BadBatchException.class,
                    () -> limited.rewrite(small, Compression.NONE, Integer.MAX_VALUE));
            assertEquals(BatchError.EXCEEDS_HEAP, rejection.error());
        }
    }

    @Test
    void freeingIdleMemoryDoesNotDisturbABatchInProgress() {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            BatchRewriter sliced = new BatchRewriter(codecs, new CompressionLevels(1, 1, 22),
                    RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
            BufferSlice zstd = BufferSlice.of(sliced.rewrite(small, Compression.ZSTD, MAX_BATCH_BYTES).toByteArray());
            codecs.freeIdleMemory();
            sliced.begin(new RecordBatch().wrap(zstd.buffer(), zstd.offset()), Compression.ZSTD, MAX_BATCH_BYTES);
            BufferSlice result = null;
            while (result == null) {
                result = sliced.advance(0);
                codecs.freeIdleMemory();
            }
            assertArrayEquals(zstd.toByteArray(), result.toByteArray());
        }
    }

    @Test
    void compressorsOfEarlierLevelsAreReleased() {
        try (Codecs codecs = new Codecs(CodecInstances.pureJava())) {
            Compressor first = codecs.compressor(Compression.GZIP, 1);
            for (int level = 1; level <= Codecs.MAX_LEVELS; level++) {
                codecs.compressor(Compression.GZIP, 1 + level);
            }
            assertNotSame(first, codecs.compressor(Compression.GZIP, 1));
        }
    }

    private static void assertLittleAllocatedSince(long before) {
        long allocatedBytes = Allocations.ofThisThread() - before;
        assertTrue(allocatedBytes < VALUE_BYTES / 2, allocatedBytes + " bytes were allocated");
    }
}
