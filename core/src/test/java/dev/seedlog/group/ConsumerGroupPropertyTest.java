package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.wire.WireMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Random histories of a consumer group, with slow members, lost responses, failovers and compaction. */
class ConsumerGroupPropertyTest {

    private static final List<String> TOPICS = List.of("orders", "log-a", "log-b");

    @Property(tries = 200)
    void noPartitionHasTwoOwnersAndTheLogHasTheWholeGroup(@ForAll long seed) {
        Random random = new Random(seed);
        GroupScenario scenario = new GroupScenario();
        int[] partitions = {2, 1, 0};
        scenario.metadata.topic("orders", 2);
        scenario.metadata.topic("log-a", 1);
        List<ModernConsumer> members = IntStream.range(0, 4)
                .mapToObj(i -> new ModernConsumer(scenario, "m" + i).instance(i == 0 ? "host" : null)).toList();
        // The history is shorter than a session, so no member is fenced.
        for (int step = 0; step < 120; step++) {
            ModernConsumer member = members.get(random.nextInt(members.size()));
            int topic = random.nextInt(TOPICS.size());
            switch (random.nextInt(14)) {
                case 0 -> member.leave(member == members.get(0) && random.nextBoolean() ? -2 : -1);
                case 1 -> member.pattern(random.nextBoolean() ? "" : "log-.*").subscribe(TOPICS.get(topic));
                case 2 -> member.with(next -> next.serverAssignor(random.nextBoolean() ? "range" : "uniform"));
                case 3 -> scenario.metadata.topic(TOPICS.get(topic), ++partitions[topic]);
                case 4 -> assertSurvivesFailover(scenario, random);
                case 5 -> member.send();
                case 6, 7 -> member.revoke();
                case 8 -> scenario.pass(700);
                default -> member.heartbeat();
            }
            List<String> owned = members.stream().flatMap(each -> each.owned().stream()).toList();
            assertEquals(new TreeSet<>(owned).size(), owned.size(), owned::toString);
        }
        members.forEach(member -> member.pattern("log-.*").subscribe("orders")
                .with(next -> next.serverAssignor("uniform")));
        ModernConsumer.stabilize(scenario, members.toArray(ModernConsumer[]::new));
        var sizes = members.stream().mapToInt(member -> member.revoke().owned().size()).summaryStatistics();
        assertEquals(IntStream.of(partitions).sum(), sizes.getSum());
        assertTrue(sizes.getMax() - sizes.getMin() <= 1, sizes::toString);

        members.forEach(member -> member.leave(-1));
        scenario.delete(GroupScenario.GROUP);
        assertEquals(0, scenario.sizeBytes());
    }

    /** The next coordinator reads a log from which compaction has removed any of the superseded records. */
    private static void assertSurvivesFailover(GroupScenario scenario, Random random) {
        if (scenario.list(List.of(), List.of()).isEmpty()) {
            return;
        }
        var before = scenario.consumerGroup();
        Map<WireMessage, GroupRecord> last = new LinkedHashMap<>();
        scenario.log.records().forEach(record -> last.put(record.key(), record));
        scenario.failOver(record -> last.get(record.key()) == record || random.nextBoolean());
        assertEquals(before, scenario.consumerGroup());
    }
}
