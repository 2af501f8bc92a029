package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.Decision;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Members of a consumer group subscribe by a regular expression. */
class RegexSubscriptionTest {

    private final GroupScenario scenario = new GroupScenario();
    private final ModernConsumer a = new ModernConsumer(scenario, "a").pattern("log-.*");

    RegexSubscriptionTest() {
        scenario.metadata.topic("log-a", 1);
        scenario.metadata.topic("orders", 1);
    }

    @Test
    void aJoinWithANewPatternGetsNoPartitions() {
        assertEquals("", a.heartbeat().assigned());
        assertEquals("log-a-0", a.heartbeat().assigned());
    }

    @Test
    void aJoinWithAnInvalidPatternIsRejected() {
        assertEquals(ErrorCode.INVALID_REGULAR_EXPRESSION, a.pattern("[").tryHeartbeat());
    }

    /** Joins, and sends the heartbeat that resolves the pattern. */
    private ModernConsumer join() {
        a.heartbeat();
        scenario.pass(ModernConsumer.INTERVAL_MS);
        return a.heartbeat();
    }

    @Test
    void aPatternSelectsPresentAndLaterTopics() {
        assertEquals("log-a-0", join().assigned());
        scenario.metadata.topic("log-b", 1);
        assertEquals("log-a-0 log-b-0", a.heartbeat().assigned());

        scenario.failOver();
        assertEquals(4, a.heartbeat().epoch());
    }

    @Test
    void aPatternSelectsOnlyTopicsThatItsSubscriberMayDescribe() {
        scenario.metadata.set("group.consumer.regex.refresh.interval.ms", 20_000);
        scenario.metadata.topic("log-secret", 1);
        a.mayDescribe(topic -> !topic.contains("secret"));
        assertEquals("log-a-0", join().assigned());

        a.mayDescribe(topic -> true);
        scenario.pass(19_000);
        assertEquals("log-a-0", a.heartbeat().assigned());
        scenario.pass(1_000);
        assertEquals("log-a-0 log-secret-0", a.heartbeat().assigned());
    }

    @Test
    void aChangedAclTakesEffectBeforeTheRefreshInterval() {
        join().mayDescribe(topic -> false);
        scenario.metadata.apply(List.of(AccessControlEntryRecord.builder().id(new Uuid(1, 1)).resourceType((byte) 2)
                .resourceName("log-a").patternType((byte) 3).principal("User:a").host("*").operation((byte) 8)
                .permissionType((byte) 2).build()));
        scenario.pass(10_000);
        assertEquals("", a.heartbeat().assigned());
    }

    @Test
    void aDroppedPatternRaisesTheEpochAndFreesItsState() {
        ModernConsumer b = new ModernConsumer(scenario, "b").subscribe("orders", "log-a");
        ModernConsumer.stabilize(scenario, a, b);
        assertEquals("log-a-0", a.assigned());

        a.pattern("");
        ModernConsumer.stabilize(scenario, a, b);
        assertEquals("log-a-0 orders-0", b.assigned(), "KAFKA-19891");
        a.leave(-1);
        b.leave(-1);
        long emptyBytes = scenario.sizeBytes();
        scenario.failOver();
        assertEquals(emptyBytes, scenario.sizeBytes());
    }

    @Test
    void manyTopicsAreMatchedInLaterTurns() {
        join();
        for (int i = 0; i < 10_000; i++) {
            scenario.metadata.topic("other-" + i, 1);
        }
        scenario.metadata.topic("log-z", 1);
        List<String> checked = new ArrayList<>();
        assertEquals("log-a-0", a.mayDescribe(checked::add).heartbeat().assigned());
        scenario.pass(1);
        assertEquals("log-a-0 log-z-0", a.heartbeat().assigned());

        checked.clear();
        scenario.metadata.topic("log-new", 1);
        assertEquals(3, a.heartbeat().owned().size());
        assertEquals(List.of("log-new"), checked);
    }

    @Test
    void aLoadedGroupContinuesAboveTheBudget() {
        join();
        scenario.budget(1);
        assertEquals(ErrorCode.NONE, a.tryHeartbeat());
    }

    @Test
    void theTopicsOfAPatternCountForEachDistinctSubscription() {
        for (int i = 0; i < 500; i++) {
            scenario.metadata.topic("log-" + i, 1);
        }
        scenario.budget(500_000);
        join();
        long aloneBytes = scenario.sizeBytes();
        List<ModernConsumer> others = IntStream.range(0, 50)
                .mapToObj(i -> new ModernConsumer(scenario, "m" + i).pattern("log-.*")).toList();
        others.forEach(ModernConsumer::heartbeat);

        List<ErrorCode> errors = IntStream.range(0, others.size())
                .mapToObj(i -> others.get(i).subscribe("missing-" + i).tryHeartbeat()).distinct().toList();
        assertEquals(List.of(ErrorCode.NONE, ErrorCode.POLICY_VIOLATION), errors);
        others.forEach(member -> member.leave(-1));
        assertEquals(aloneBytes, scenario.sizeBytes());
    }

    @Test
    void aDroppedPatternLeavesNoScanBehind() {
        for (int i = 0; i < 10_000; i++) {
            scenario.metadata.topic("other-" + i, 1);
        }
        join().pattern("").heartbeat();
        long deadlineNanos = scenario.submit(groups -> at -> Decision.immediate(groups.nextDeadlineNanos())).response();
        assertTrue(deadlineNanos > scenario.clock.nanoTime(), "a timer keeps the scan, which no budget counts");
    }

    @Test
    void invalidAndExplosivePatternsAreRejected() {
        join();
        for (String regex : List.of("[", "(?=log)", "((a{1000}){1000}){1000}")) {
            assertEquals(ErrorCode.INVALID_REGULAR_EXPRESSION, a.pattern(regex).tryHeartbeat(), regex);
        }
        assertEquals(3, a.pattern("log-.*").heartbeat().epoch());
    }
}
