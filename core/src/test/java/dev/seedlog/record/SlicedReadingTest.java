package dev.seedlog.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.record.TestBatches.Plain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Large records are validated and rewritten in slices of bounded work, with the same result as in one piece. */
class SlicedReadingTest {
    private static final int LARGE_BYTES = 280_000;
    private static final int MANY = 60_000;
    private static final int MAX_BYTES = 1 << 24;

    /** Each way for a batch to be large: a key, a value, a header, many headers, many records. */
    private static List<Plain> records() {
        List<Plain> records = new ArrayList<>();
        records.add(new Plain(TestBatches.NOW, new byte[LARGE_BYTES], null, List.of()));
        records.add(new Plain(TestBatches.NOW + 2, null, new byte[LARGE_BYTES],
                List.of(new RecordHeader("large", BufferSlice.of(new byte[LARGE_BYTES])))));
        records.add(new Plain(TestBatches.NOW, null, null, Collections.nCopies(MANY, new RecordHeader("", null))));
        records.addAll(Collections.nCopies(MANY / 10, new Plain(TestBatches.NOW + 1, null, null, List.of())));
        return records;
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void noSliceOfAValidationReadsMuch(Compression compression) {
        byte[] bytes = TestBatches.batch(compression, records());
        BatchValidator validator = new BatchValidator(TestBatches.CODECS);
        validator.begin(new UnsafeBuffer(bytes), 0, bytes.length, ValidationRules.DEFAULT, (short) 9, TestBatches.NOW);

        BatchValidation validation = null;
        while (validation == null) {
            long before = validator.work();
            validation = validator.advance(before + 1);
            assertTrue(validator.work() - before < 10 * RecordWork.PIECE_BYTES);
        }

        assertTrue(validation.isValid(), validation.message());
        assertEquals(1, validation.maxTimestampOffsetDelta());
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void aRewriteInSlicesKeepsAllRecords(Compression target) {
        RecordBatch batch = TestBatches.wrap(TestBatches.batch(Compression.GZIP, records()));
        BatchRewriter rewriter = new BatchRewriter(TestBatches.CODECS, CompressionLevels.DEFAULT, MAX_BYTES);
        rewriter.begin(batch, target, MAX_BYTES);

        BufferSlice rewritten = null;
        while (rewritten == null) {
            int before = rewriter.uncompressedSizeBytes();
            rewritten = rewriter.advance(rewriter.work() + 1);
            assertTrue(rewriter.uncompressedSizeBytes() - before < 2 * RecordWork.PIECE_BYTES);
        }

        assertEquals(TestBatches.read(batch), TestBatches.read(TestBatches.wrap(rewritten.toByteArray())));
    }

    @Test
    void aLargeRecordWithAChangedByteIsCheckedAsInOnePiece() {
        byte[] valid = TestBatches.batch(Compression.NONE, List.of(new Plain(TestBatches.NOW, new byte[1],
                new byte[LARGE_BYTES], List.of(new RecordHeader("a", TestBatches.text("b"))))));
        for (int i = 0; i < 12; i++) {
            for (int at : new int[] {RecordBatch.HEADER_SIZE_BYTES + i, valid.length - 1 - i}) {
                for (int value : new int[] {0, 1, 2, 4, 0x7E, 0xFE}) {
                    byte[] changed = valid.clone();
                    changed[at] = (byte) value;
                    assertEquals(problem(changed, RecordReader::skim), problem(changed, RecordReader::skimPiece));
                }
            }
        }
    }

    private static String problem(byte[] batch, Consumer<RecordReader> step) {
        RecordReader reader = new RecordReader(TestBatches.CODECS, MAX_BYTES).wrap(TestBatches.wrap(batch));
        try {
            while (reader.hasNext()) {
                step.accept(reader);
            }
            return null;
        } catch (BadBatchException e) {
            return e.getMessage();
        }
    }
}
