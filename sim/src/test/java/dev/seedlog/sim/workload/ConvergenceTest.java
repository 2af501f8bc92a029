package dev.seedlog.sim.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.fetch.FetcherSettings;
import dev.seedlog.client.group.GroupProtocol;
import dev.seedlog.client.group.GroupSettings;
import dev.seedlog.sim.workload.client.ReadingProgram;
import dev.seedlog.sim.workload.plan.MemberBehavior;
import dev.seedlog.sim.workload.plan.MemberPlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The assignments that a group may have after the last fault. */
class ConvergenceTest {

    private static final List<String> ORDERS = List.of("orders");

    private record Member(MemberPlan plan, Map<TopicPartition, Long> positions) implements ReadingProgram {
    }

    private static Map<TopicPartition, Long> atEnd(int... partitions) {
        Map<TopicPartition, Long> positions = new TreeMap<>();
        for (int partition : partitions) {
            positions.put(new TopicPartition("orders", partition), 0L);
        }
        return positions;
    }

    private static Member member(GroupProtocol protocol, List<String> topics, int... partitions) {
        return new Member(new MemberPlan(new ClientSettings("m", 1, 1, 1, Map.of()),
                new FetcherSettings(1, 1, 1, 1, true, 1), new GroupSettings("g", null, 1, 1, 1, protocol, true, 0),
                topics, 0, 0, MemberBehavior.STEADY), atEnd(partitions));
    }

    private static Member uniform(int... partitions) {
        return member(GroupProtocol.CONSUMER_UNIFORM, ORDERS, partitions);
    }

    private static List<String> missing(ReadingProgram... members) {
        return new Convergence(List.of(members), atEnd(0, 1, 2)).missing();
    }

    @Test
    void eachSubscribedPartitionHasOneOwner() {
        assertEquals(List.of(), missing(uniform(0, 1), uniform(2)));
        assertEquals(List.of("orders-1 has two owners in g"), missing(uniform(0, 1), uniform(1, 2)));
        assertEquals(List.of("[orders-1] have no owner in g"), missing(uniform(0), uniform(2)));
        assertEquals(List.of("m of g has orders-2 without a subscription"),
                missing(uniform(0, 1), member(GroupProtocol.CONSUMER_UNIFORM, List.of("other"), 2)));
    }

    @Test
    void uniformBalancesEqualSubscriptions() {
        assertEquals(List.of("members of g have 0 to 3 partitions"), missing(uniform(0, 1, 2), uniform()));
        assertEquals(List.of(), missing(uniform(0, 1, 2), member(GroupProtocol.CONSUMER_UNIFORM, List.of("other"))));
        assertEquals(List.of(), missing(uniform(0, 1, 2), member(GroupProtocol.RANGE, ORDERS)));
    }
}
