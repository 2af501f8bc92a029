package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.machine.RecordDamage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Records with changed bytes: either the codec rejects them, or the coordinator continues with their states. */
class DamagedGroupRecordsTest {

    private static final int RECORDS = 3_000;
    private static final int REQUESTS = 6;

    @Test
    void continuesWithAnyReadableRecord() {
        List<GroupRecord> written = writtenByAGroup();
        RecordDamage damage = new RecordDamage(1);
        int readable = 0;
        for (int i = 0; i < RECORDS; i++) {
            GroupRecord changed = damage.change(written.get(i % written.size()), new GroupRecordCodec());
            if (changed != null) {
                continueWith(changed, readable++ % REQUESTS);
            }
        }
        assertTrue(readable > RECORDS / 2 && readable < RECORDS, readable + " are readable");
    }

    private static List<GroupRecord> writtenByAGroup() {
        GroupStory story = new GroupStory();
        Participant ada = story.participant("ada").instance("first");
        var join = ada.joinWithId();
        story.pass(GroupStory.DELAY_MS);
        ada.hears(join);
        ada.sync(Map.of(ada, "p0"));
        ada.commit("orders", 4);
        story.commitInTransaction(7, "refunds", 5);
        return List.copyOf(story.log.records());
    }

    private static void continueWith(GroupRecord record, int request) {
        GroupStory story = new GroupStory();
        story.log.records().add(record);
        story.commit();
        story.failOver();
        switch (request) {
            case 0 -> story.participant("bob").joinVersion(3).join();
            case 1 -> story.participant("bob").commit("orders", 7);
            case 2 -> story.delete(GroupStory.GROUP);
            case 3 -> story.deleteTopic("orders", "refunds");
            case 4 -> story.describing(GroupStory.GROUP, true);
            default -> story.commitInTransaction(7, "orders", 5);
        }
        story.list(List.of(), List.of());
        story.pass(GroupStory.SESSION_MS);
        story.committed("orders");
        story.failOver();
    }
}
