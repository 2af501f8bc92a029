package dev.seedlog.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordDamage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Records with changed bytes: either the codec rejects them, or the coordinator continues with their states. */
class DamagedTransactionRecordsTest {

    private static final int RECORDS = 5_000;
    private static final int REQUESTS = 6;

    @Test
    void continuesWithAnyReadableRecord() {
        List<TransactionRecord> written = writtenByATransaction();
        RecordDamage damage = new RecordDamage(1);
        int readable = 0;
        for (int i = 0; i < RECORDS; i++) {
            TransactionRecord changed = damage.change(written.get(i % written.size()), new TransactionRecordCodec());
            if (changed != null) {
                continueWith(changed, readable++ % REQUESTS);
            }
        }
        assertTrue(readable > RECORDS / 2 && readable < RECORDS, readable + " are readable");
    }

    private static List<TransactionRecord> writtenByATransaction() {
        TransactionStory story = new TransactionStory();
        ProducerIdAndEpoch producer = story.init();
        story.add(producer, TransactionStory.ORDERS);
        story.end(producer, true);
        story.writeMarkers();
        return story.log.records();
    }

    private static void continueWith(TransactionRecord record, int request) {
        TransactionStory story = new TransactionStory();
        story.log.records().add(record);
        story.commit();
        story.failOver();
        ProducerIdAndEpoch producer = new Transaction(TransactionStory.ID, record.value()).nextProducer();
        switch (request) {
            case 0 -> story.add(producer, TransactionStory.REFUNDS);
            case 1 -> story.end(producer, true);
            case 2 -> story.end(producer, false);
            case 3 -> story.endInPlace(producer, true);
            case 4 -> story.initAgain(producer);
            default -> story.initAgain(null);
        }
        story.pass(TransactionStory.TIMEOUT_MS + TransactionStory.TIMEOUT_CHECK_MS);
        story.writeMarkers();
        story.failOver();
    }
}
