package dev.seedlog.group;

import static dev.seedlog.group.GroupScenario.GROUP;
import static dev.seedlog.group.GroupScenario.RETENTION_CHECK_MS;
import static dev.seedlog.group.GroupScenario.RETENTION_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.Rejection;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.seedlog.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without {@code offsets.retention.minutes}, idle offsets outlast their records, but never cause a rejection. */
class DefaultOffsetRetentionTest {

    private static final long BUDGET_BYTES = 100_000;
    private static final long TWO_CHECKS_MS = 2 * RETENTION_CHECK_MS;

    private final GroupScenario scenario = new GroupScenario().withoutRetentionSetting().budget(BUDGET_BYTES);
    private final Participant ada = scenario.participant("ada");

    @Test
    void anIdleOffsetAlsoStaysForTheRetentionTimeOfItsTopic() {
        scenario.metadata.retentionMs.put("orders", 2 * RETENTION_MS);
        scenario.metadata.retentionMs.put("audit", Long.MAX_VALUE);
        List.of("orders", "audit", "accounts").forEach(topic -> ada.commit(topic, 4));
        scenario.pass(3 * RETENTION_MS - 1_000);
        assertEquals(4, scenario.committed("orders"));

        scenario.pass(TWO_CHECKS_MS);
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(4, scenario.committed("audit"));
        assertEquals(4, scenario.committed("accounts"), "the topic has no retention time");
    }

    @Test
    void aGroupEndsWithItsLastOffsetAndReturnsItsMemory() {
        scenario.metadata.retentionMs.put("orders", RETENTION_MS);
        ada.commit("orders", 4);
        scenario.pass(2 * RETENTION_MS + TWO_CHECKS_MS);
        assertEquals(List.of(), groups());
        assertEquals(0, scenario.sizeBytes());
    }

    @Test
    void theRetentionTimeOfACommitPrevails() {
        ada.committing("orders", 4, "", 90_000, 4);
        ada.committing("refunds", 5, "", 10 * RETENTION_MS, 4);
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        fill("new");
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(5, scenario.committed("refunds"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oldOffsetsAreDeletedOldestFirstBeforeACommitIsRejected(boolean failsOver) {
        List<String> old = fill("old");
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        if (failsOver) {
            scenario.failOver();
        }
        assertEquals(old, groups());

        List<String> fresh = fill("new");
        assertEquals(old.size(), fresh.size(), "the old offsets take nothing from the user's limit");
        assertEquals(old, scenario.reclaimed);
        scenario.failOver();
        assertEquals(fresh, groups());
    }

    @Test
    void aNewCommitMakesAGroupTheYoungest() {
        List.of("a", "b", "c", "a").forEach(this::commit);
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        fill("new");
        assertEquals(List.of("b", "c", "a"), scenario.reclaimed);
    }

    @Test
    void oldOffsetsStayWhileTheBudgetHasSpace() {
        fill("old");
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        assertEquals(ErrorCode.NONE, commit("new"));
        assertEquals(List.of(), scenario.reclaimed);
    }

    @Test
    void youngOffsetsAreNeverDeleted() {
        List<String> young = fill("young");
        scenario.pass(RETENTION_MS - TWO_CHECKS_MS);
        assertEquals(List.of(), fill("new"));
        assertEquals(young, groups());
    }

    @Test
    void aGroupThatHasReturnedSinceTheLastCheckKeepsItsOffsets() {
        ada.commit("orders", 4);
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        ada.joinVersion(3).join();
        fill("new");
        assertEquals(4, scenario.committed("orders"));
        assertEquals(List.of(), scenario.reclaimed);
    }

    @Test
    void aGroupKeepsItsYoungOffsetsWhenItLosesTheOldOffsets() {
        ada.commit("orders", 4);
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        ada.commit("refunds", 5);
        fill("new");
        assertEquals(-1, scenario.committed("orders"));
        assertEquals(5, scenario.committed("refunds"));
    }

    @Test
    void aDeletionThatCannotBeAppendedIsRepeated() {
        List<String> old = fill("old");
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        assertEquals(ErrorCode.NONE, submitCommit("large", 300));
        scenario.log.reject(Rejection.of(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        scenario.pass(1_000);
        assertEquals(List.of(), scenario.reclaimed);

        scenario.log.reject(null);
        scenario.pass(1_000);
        assertFalse(groups().contains(old.getFirst()));
        assertTrue(scenario.sizeBytes() <= BUDGET_BYTES);
    }

    @Test
    void aDeletedGroupReturnsItsReclaimableMemory() {
        ada.commit("orders", 4);
        scenario.pass(RETENTION_MS + TWO_CHECKS_MS);
        scenario.delete(GROUP);
        assertEquals(0, scenario.sizeBytes());
    }

    private List<String> groups() {
        return scenario.list(List.of(), List.of());
    }

    /** Creates groups until the budget rejects one, and returns their ids. */
    private List<String> fill(String prefix) {
        return IntStream.range(100, 1_000).mapToObj(number -> prefix + number)
                .takeWhile(group -> commit(group) == ErrorCode.NONE).toList();
    }

    private ErrorCode commit(String group) {
        ErrorCode error = submitCommit(group, 5);
        scenario.pass(1);
        assertTrue(scenario.sizeBytes() <= BUDGET_BYTES);
        return error;
    }

    private ErrorCode submitCommit(String group, int partitions) {
        OffsetCommitRequest request = OffsetCommitRequest.builder().groupId(group).generationIdOrMemberEpoch(-1)
                .topics(List.of(OffsetCommitRequestTopic.builder().name("orders")
                        .partitions(IntStream.range(0, partitions)
                                .mapToObj(index -> OffsetCommitRequestPartition.builder().partitionIndex(index).build())
                                .toList())
                        .build()))
                .build();
        var reply = scenario.submit(groups -> groups.commit(request, (short) 9).by("User:app"));
        scenario.settle();
        return Participant.outcome(reply);
    }
}
