package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The settings of the broker and of single groups take effect in consumer groups. */
class ConsumerGroupConfigTest {

    private final GroupScenario scenario = new GroupScenario();
    private final ModernConsumer a = new ModernConsumer(scenario, "a");
    private final ModernConsumer b = new ModernConsumer(scenario, "b");

    @Test
    void aGroupOverridesTheHeartbeatIntervalWithinTheLimits() {
        assertOverridden("group.consumer.heartbeat.interval.ms", "group.consumer.min.heartbeat.interval.ms",
                "group.consumer.max.heartbeat.interval.ms", expectedMs -> assertEquals(expectedMs,
                        a.send().response().heartbeatIntervalMs()));
    }

    @Test
    void aGroupOverridesTheSessionTimeoutWithinTheLimits() {
        assertOverridden("group.consumer.session.timeout.ms", "group.consumer.min.session.timeout.ms",
                "group.consumer.max.session.timeout.ms", expectedMs -> {
                    a.reset().heartbeat();
                    scenario.pass(expectedMs - 100);
                    assertEquals("Stable", scenario.consumerGroup().groupState());
                    scenario.pass(100);
                    assertEquals("Empty", scenario.consumerGroup().groupState());
                });
    }

    @Test
    void aGroupOverridesTheAssignmentIntervalWithinTheLimits() {
        assertOverridden("group.consumer.assignment.interval.ms", "group.consumer.min.assignment.interval.ms",
                "group.consumer.max.assignment.interval.ms", expectedMs -> {
                    a.reset().heartbeat();
                    int epoch = b.heartbeat().epoch();
                    scenario.pass(expectedMs - 100);
                    assertEquals(epoch, b.heartbeat().epoch());
                    scenario.pass(100);
                    assertEquals(epoch + 1, b.heartbeat().epoch());
                    a.leave(-1);
                    b.leave(-1);
                });
    }

    private void assertOverridden(String key, String min, String max, Consumer<Integer> expectMs) {
        scenario.metadata.set(min, 6_000);
        scenario.metadata.set(key, 7_000);
        scenario.metadata.set(max, 9_000);
        expectMs.accept(7_000);
        for (int ownMs : List.of(8_000, 1, 100_000)) {
            scenario.metadata.setForGroup(key.substring("group.".length()), ownMs);
            expectMs.accept(Math.max(6_000, Math.min(9_000, ownMs)));
        }
    }

    @Test
    void aFullGroupRejectsOnlyNewMembers() {
        scenario.metadata.set("group.consumer.max.size", 1);
        a.instance("host-a").heartbeat();
        assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED, b.tryHeartbeat());
        a.reset().heartbeat().leave(-2);
        b.instance("host-a").heartbeat();
    }

    @Test
    void theFirstKnownAssignorIsTheDefault() {
        scenario.metadata.set("group.consumer.assignors",
                "com.example.Mine,org.apache.kafka.coordinator.group.assignor.RangeAssignor");
        scenario.failOver();
        a.heartbeat();
        assertEquals("range", scenario.consumerGroup().assignorName());
        assertEquals(ErrorCode.UNSUPPORTED_ASSIGNOR, b.with(next -> next.serverAssignor("uniform")).tryHeartbeat());
    }
}
