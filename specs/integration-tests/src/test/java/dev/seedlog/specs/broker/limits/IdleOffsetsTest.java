package dev.seedlog.specs.broker.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.GroupCalls;
import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.specs.broker.SingleNodeTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** By default, idle offsets stay as long as their records may, unless other groups need the memory. */
class IdleOffsetsTest extends SingleNodeTest {

    private static final List<String> TOPICS = List.of("week", "unlimited", "compacted");

    @Override
    protected void configure(SimulatedCluster.Builder builder) {
        builder.shards(1).config("offsets.topic.num.partitions", "3").config("seedlog.group.state.max.bytes", "40000")
                .config("offsets.retention.check.interval.ms", "10000");
    }

    @BeforeEach
    void createTopics() {
        cluster.createTopic(TopicSpec.named("week"));
        cluster.createTopic(TopicSpec.named("unlimited").config("retention.ms", "-1"));
        cluster.createTopic(TopicSpec.named("compacted").config("cleanup.policy", "compact"));
    }

    @Test
    void anIdleOffsetStaysForAWeekPlusTheRetentionTimeOfItsTopic() {
        TOPICS.forEach(topic -> assertTrue(commit("billing", topic)));
        restartAfterDays(13);
        assertEquals(TOPICS, topicsWithOffsets("billing"));
        restartAfterDays(2);
        assertEquals(List.of("unlimited", "compacted"), topicsWithOffsets("billing"));
    }

    @Test
    void anExplicitWeekAppliesToAllTopics() {
        node.config("offsets.retention.minutes", "10080");
        TOPICS.forEach(topic -> assertTrue(commit("billing", topic)));
        restartAfterDays(8);
        assertEquals(List.of(), topicsWithOffsets("billing"));
    }

    @Test
    void theOldestOffsetsOfAnyCoordinatorPartitionGiveWayToNewGroups() {
        List<String> old = createGroups("old", 1_000);
        restartAfterDays(8);
        assertEquals(old, withOffsets(old));

        assertEquals(old.size() / 2, createGroups("new", old.size() / 2).size());
        List<String> kept = withOffsets(old);
        assertTrue(0 < kept.size() && kept.size() < old.size(), kept::toString);
        assertEquals(old.subList(old.size() - kept.size(), old.size()), kept);

        assertEquals(old.size(), createGroups("new", 1_000).size());
        assertEquals(List.of(), withOffsets(old));
    }

    /** Creates groups until the budget rejects one, and returns their ids. */
    private List<String> createGroups(String prefix, int maxCount) {
        return IntStream.range(1_000, 1_000 + maxCount).mapToObj(number -> prefix + number)
                .takeWhile(group -> commit(group, "week")).toList();
    }

    private boolean commit(String group, String topic) {
        cluster.runFor(Duration.ofMillis(2));
        return cluster.call(GroupCalls.commitOffset(group, new TopicPartition(topic, 0), 0)).isOk();
    }

    private List<String> withOffsets(List<String> groups) {
        return groups.stream().filter(group -> !topicsWithOffsets(group).isEmpty()).toList();
    }

    private List<String> topicsWithOffsets(String group) {
        var offsets = cluster.call(GroupCalls.committedOffsets(group)).value();
        return TOPICS.stream().filter(topic -> offsets.containsKey(new TopicPartition(topic, 0))).toList();
    }

    private void restartAfterDays(int days) {
        node.stop();
        node.machine().clock().jumpWall(Duration.ofDays(days).toNanos());
        startAgain();
        cluster.runFor(Duration.ofSeconds(30));
    }
}
