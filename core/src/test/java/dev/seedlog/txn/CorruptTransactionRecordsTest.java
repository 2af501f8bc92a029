package dev.seedlog.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordCorruption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Records with changed bytes: either the codec rejects them, or the coordinator continues with their states. */
class CorruptTransactionRecordsTest {

    private static final int RECORDS = 5_000;
    private static final int REQUESTS = 6;

    @Test
    void continuesWithAnyReadableRecord() {
        List<TransactionRecord> written = writtenByATransaction();
        RecordCorruption corruption = new RecordCorruption(1);
        int readable = 0;
        for (int i = 0; i < RECORDS; i++) {
            TransactionRecord changed =
                    corruption.change(written.get(i % written.size()), new TransactionRecordCodec());
            if (changed != null) {
                continueWith(changed, readable++ % REQUESTS);
            }
        }
        assertTrue(readable > RECORDS / 2 && readable < RECORDS, readable + " are readable");
    }

    private static List<TransactionRecord> writtenByATransaction() {
        TransactionScenario scenario = new TransactionScenario();
        ProducerIdAndEpoch producer = scenario.init();
        scenario.add(producer, TransactionScenario.ORDERS);
        scenario.end(producer, true);
        scenario.writeMarkers();
        return scenario.log.records();
    }

    private static void continueWith(TransactionRecord record, int request) {
        TransactionScenario scenario = new TransactionScenario();
        scenario.log.records().add(record);
        scenario.commit();
        scenario.failOver();
        ProducerIdAndEpoch producer = new Transaction(TransactionScenario.ID, record.value()).nextProducer();
        switch (request) {
            case 0 -> scenario.add(producer, TransactionScenario.REFUNDS);
            case 1 -> scenario.end(producer, true);
            case 2 -> scenario.end(producer, false);
            case 3 -> scenario.endInPlace(producer, true);
            case 4 -> scenario.initAgain(producer);
            default -> scenario.initAgain(null);
        }
        scenario.pass(TransactionScenario.TIMEOUT_MS + TransactionScenario.TIMEOUT_CHECK_MS);
        scenario.writeMarkers();
        scenario.failOver();
    }
}
