package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.machine.RecordCorruption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Records with changed bytes: either the codec rejects them, or the coordinator continues with their states. */
class CorruptGroupRecordsTest {

    private static final int RECORDS = 3_000;
    private static final int REQUESTS = 6;

    @Test
    void continuesWithAnyReadableRecord() {
        List<GroupRecord> written = writtenByAGroup();
        RecordCorruption corruption = new RecordCorruption(1);
        int readable = 0;
        for (int i = 0; i < RECORDS; i++) {
            GroupRecord changed = corruption.change(written.get(i % written.size()), new GroupRecordCodec());
            if (changed != null) {
                continueWith(changed, readable++ % REQUESTS);
            }
        }
        assertTrue(readable > RECORDS / 2 && readable < RECORDS, readable + " are readable");
    }

    private static List<GroupRecord> writtenByAGroup() {
        GroupScenario scenario = new GroupScenario();
        Participant ada = scenario.participant("ada").instance("first");
        var join = ada.joinWithId();
        scenario.pass(GroupScenario.DELAY_MS);
        ada.hears(join);
        ada.sync(Map.of(ada, "p0"));
        ada.commit("orders", 4);
        scenario.commitInTransaction(7, "refunds", 5);
        return List.copyOf(scenario.log.records());
    }

    private static void continueWith(GroupRecord record, int request) {
        GroupScenario scenario = new GroupScenario();
        scenario.log.records().add(record);
        scenario.commit();
        scenario.failOver();
        switch (request) {
            case 0 -> scenario.participant("bob").joinVersion(3).join();
            case 1 -> scenario.participant("bob").commit("orders", 7);
            case 2 -> scenario.delete(GroupScenario.GROUP);
            case 3 -> scenario.deleteTopic("orders", "refunds");
            case 4 -> scenario.describing(GroupScenario.GROUP, true);
            default -> scenario.commitInTransaction(7, "orders", 5);
        }
        scenario.list(List.of(), List.of());
        scenario.pass(GroupScenario.SESSION_MS);
        scenario.committed("orders");
        scenario.failOver();
    }
}
