package dev.seedlog.log.producer;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.log.Batches;
import dev.seedlog.record.RecordBatch;
import java.lang.ref.WeakReference;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class EndTransactionMarkerReaderTest {

    private final EndTransactionMarkerReader reader = new EndTransactionMarkerReader();

    /** Each partition has its own reader, so retaining a marker's large buffer would waste memory. */
    @Test
    void keepsTheOutcomeButNotTheBuffer() {
        WeakReference<DirectBuffer> buffer = readAbort();
        System.gc();
        assertNull(buffer.get());
        assertTrue(reader.isAbort());
    }

    private WeakReference<DirectBuffer> readAbort() {
        RecordBatch batch = new RecordBatch().wrap(Batches.at(1).producer(5, 0, 0).marker(false, 0), 0);
        assertTrue(reader.read(batch.buffer(), batch.recordsBufferOffset(), batch.recordsSizeBytes()));
        return new WeakReference<>(batch.buffer());
    }
}
