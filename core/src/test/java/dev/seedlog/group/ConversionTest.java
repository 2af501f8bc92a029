package dev.seedlog.group;

import static dev.seedlog.group.ModernConsumer.INTERVAL_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.group.classic.EmbeddedProtocol;
import dev.seedlog.machine.RecordingReply;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.ConsumerProtocolSubscription;
import dev.seedlog.wire.message.JoinGroupResponse;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group converts between the classic and the consumer protocol, with live members and without. */
class ConversionTest {

    private final GroupScenario scenario = new GroupScenario();
    private final ClassicConsumer old = new ClassicConsumer(scenario, "old");
    private final ModernConsumer modern = new ModernConsumer(scenario, "modern");

    ConversionTest() {
        scenario.metadata.topic("orders", 2);
    }

    private void startClassicGroup(BufferSlice userData) {
        RecordingReply<JoinGroupResponse> joined = old.join();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        old.participant.hears(joined);
        old.assignToItself(userData, 0, 1);
    }

    private void startMixedGroup() {
        startClassicGroup(null);
        modern.heartbeat();
        old.rejoin().revoke().rejoin();
        assertEquals("orders-1", modern.heartbeat().assigned());
    }

    private void assertType(String type) {
        assertEquals(List.of(GroupScenario.GROUP), scenario.list(List.of(), List.of(type)));
    }

    @Test
    void aClassicMemberHandsOverAPartitionAfterTheUpgrade() {
        startClassicGroup(null);
        assertEquals("", modern.heartbeat().assigned());
        assertType("consumer");
        scenario.failOver();

        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
        assertEquals(List.of(0), old.rejoin().assigned());
        assertEquals("", modern.heartbeat().assigned());
        old.revoke().rejoin();
        assertEquals("orders-1", modern.heartbeat().assigned());
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());
        assertEquals("Stable", scenario.consumerGroup().groupState());
    }

    @Test
    void anUpgradeInARebalanceRespectsThePartitionsThatMembersStillOwn() {
        startClassicGroup(null);
        old.participant.hears(old.join());
        // This join interrupts the generation, so the classic group forgets its assignment.
        RecordingReply<JoinGroupResponse> waiting = new ClassicConsumer(scenario, "late").join();

        assertEquals("", modern.heartbeat().assigned());
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, Participant.rejectionOf(waiting));
        assertEquals(2, scenario.consumerGroup().members().size());
    }

    @Test
    void aClassicMemberThatDoesNotJoinAgainIsRemoved() {
        startClassicGroup(null);
        modern.heartbeat();
        for (int waitedMs = 0; waitedMs < GroupScenario.REBALANCE_MS; waitedMs += 5_000) {
            assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
            scenario.pass(5_000);
            modern.heartbeat();
        }
        assertEquals("orders-0 orders-1", modern.assigned());
        assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, old.participant.heartbeat());
    }

    @Test
    void theGroupIsDowngradedAndRebalancedWhenTheLastModernMemberLeavesAlsoAcrossAFailover() {
        startMixedGroup();
        modern.leave(-1);
        scenario.pass(1);
        assertType("classic");
        assertEquals("PreparingRebalance", scenario.state());

        scenario.failOver();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
        old.participant.hears(old.join());
        assertTrue(old.participant.leads());
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, modern.epoch(2).tryHeartbeat());
    }

    @Test
    void theRebalanceAfterADowngradeNamesTheMemberThatLeft() {
        startMixedGroup();
        modern.leave(-1);
        scenario.pass(1);
        old.participant.hears(old.join());
        assertEquals("member modern left, downgraded from the consumer protocol", scenario.rebalanceReason);
    }

    @Test
    void aClassicProcessWithOtherTopicsReplacesTheLastModernMemberAndCausesARebalance() {
        modern.instance("host").heartbeat();
        old.participant.instance("host");
        old.participant.hears(old.subscribe("other").join());
        scenario.pass(1);
        assertType("classic");
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat(), "KAFKA-19546");
    }

    /** Restarts two static members of a stable group with the classic protocol, and returns the second. */
    private ClassicConsumer returnToClassic() {
        ModernConsumer other = new ModernConsumer(scenario, "other").instance("two");
        ModernConsumer.stabilize(scenario, modern.instance("one").with(next -> next.serverAssignor("range")), other);
        modern.leave(-2);
        old.participant.instance("one");
        assertEquals(List.of(0), old.rejoin().assigned());
        other.heartbeat().leave(-2);
        ClassicConsumer last = new ClassicConsumer(scenario, "last");
        last.participant.instance("two").hears(last.join());
        scenario.pass(1);
        assertType("classic");
        return last;
    }

    @Test
    void staticMembersChangeTheirProtocolInBothDirectionsWithoutARebalance() {
        ClassicConsumer last = returnToClassic();
        assertEquals(List.of(1), last.hears(last.participant.sync()).assigned());
        scenario.pass(6_000);
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());
        ClassicConsumer again = new ClassicConsumer(scenario, "again");
        again.participant.instance("two");
        assertEquals(List.of(1), again.rejoin().assigned());
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());
        assertEquals("orders-1", new ModernConsumer(scenario, "back").instance("two").heartbeat().assigned());
    }

    /** Seed 852564040030. */
    @Test
    void aStaticClassicMemberThatRejoinsWithoutItsInstanceIdStaysStatic() {
        old.participant.instance("one");
        startMixedGroup();

        old.participant.instance(null);
        old.rejoin();

        old.participant.instance("one");
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());
    }

    @Test
    void aGroupThatWasDowngradedWithoutARebalanceGetsNewPartitions() {
        returnToClassic();
        scenario.metadata.topic("orders", 3);
        scenario.pass(6_000);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
    }

    @Test
    void theNextCoordinatorRebalancesAGroupThatHasNoLeaderToWatchItsTopics() {
        returnToClassic();
        scenario.failOver();
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
    }

    @Test
    void aGroupThatIsTooLargeForADowngradeContinuesAsAConsumerGroup() {
        startMixedGroup();
        modern.leave(-1);
        int maxBatchRecords = scenario.log.maxBatchRecords();
        scenario.log.maxBatchRecords(3);
        scenario.pass(INTERVAL_MS);
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
        assertEquals(List.of(0, 1), old.rejoin().assigned());

        scenario.log.maxBatchRecords(maxBatchRecords);
        scenario.pass(8_000);
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());
        scenario.pass(2_000);
        assertType("classic");
    }

    @Test
    void thePolicyCanForbidEitherDirection() {
        scenario.metadata.set("group.consumer.migration.policy", "downgrade");
        scenario.failOver();
        startClassicGroup(null);
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, modern.tryHeartbeat());
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());

        scenario.metadata.set("group.consumer.migration.policy", "upgrade");
        scenario.failOver();
        modern.heartbeat().leave(-1);
        scenario.pass(INTERVAL_MS);
        assertType("consumer");
        assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, old.participant.heartbeat());
        assertEquals(List.of(0, 1), old.rejoin().assigned());

        scenario.metadata.set("group.consumer.migration.policy", "disabled");
        scenario.failOver();
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, Participant.rejectionOf(old.participant.join()));
    }

    @Test
    void anAssignorWithDataOfItsOwnPreventsTheUpgrade() {
        startClassicGroup(GroupScenario.bytes("mine"));
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, modern.tryHeartbeat());
        assertEquals(ErrorCode.NONE, old.participant.heartbeat());
    }

    @Test
    void aSubscriptionWithTooManyElementsIsNotRead() {
        BufferSlice huge = EmbeddedProtocol.write(ConsumerProtocolSubscription.builder().ownedPartitions(
                Collections.nCopies(300_000, ConsumerProtocolSubscription.TopicPartition.builder().build())).build(),
                (short) 3);
        Participant hostile = scenario.participant("hostile").knowsOnly("range", huge);
        hostile.joinWithId();
        scenario.pass(2 * GroupScenario.DELAY_MS);
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, modern.tryHeartbeat());

        hostile.leave();
        modern.heartbeat();
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, Participant.rejectionOf(hostile.join()));
    }

    @Test
    void otherProtocolsDoNotMixWithConsumerGroups() {
        Participant worker = scenario.participant("worker").protocolType("connect");
        worker.joinWithId();
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, modern.tryHeartbeat());
        worker.leave();
        scenario.pass(2 * GroupScenario.DELAY_MS);

        modern.heartbeat();
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, Participant.rejectionOf(worker.memberId("").join()));
        assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                Participant.rejectionOf(scenario.participant("x").knowsOnly("range", GroupScenario.bytes("?")).join()));
        assertEquals(ErrorCode.GROUP_ID_NOT_FOUND.code(),
                scenario.describing(GroupScenario.GROUP, true).response().errorCode());
    }

    @Test
    void anEmptyGroupChangesItsTypeAndKeepsItsOffsets() {
        modern.commit(0, -1);
        assertType("classic");
        modern.heartbeat().leave(-1);
        scenario.failOver();
        assertType("consumer");

        old.join();
        assertEquals("PreparingRebalance", scenario.state());
        scenario.failOver();
        assertType("classic");
        assertEquals(42, scenario.committed("orders"));
    }
}
