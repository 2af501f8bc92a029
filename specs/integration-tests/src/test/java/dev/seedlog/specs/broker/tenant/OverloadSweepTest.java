package dev.seedlog.specs.broker.tenant;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fixed sample of the overload sweep. Each of these cases once exhausted memory or harmed ordinary clients. */
class OverloadSweepTest {
    private static final List<Overload> CASES = Overload.all(new TenantCluster().abuser);

    @Test
    void disconnectedProducersCannotFillTheQueueOfAStalledShard() {
        run("Produce of 900 kB, tenant, disconnecting, stalled shard");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"Metadata of all topics, without acls, changing metadata, many partitions",
        "Metadata of all topics, tenant, many connections, many partitions",
        "Metadata of all topics, tenant, slow controller, many partitions",
        "Produce of 900 kB, tenant, many connections, slow shard",
        "Fetch of many partitions, without acls, many connections, slow shard",
        "OffsetCommit with metadata, tenant, many connections, stalled shard",
        "Produce of 900 kB, tenant, many connections, slow shard, slow member",
        "OffsetCommit with metadata, tenant, many connections, slow shard, paused follower",
        "Produce of 900 kB, super user, many connections, slow shard, restarted follower",
        "CreateTopics dry run, tenant, many connections, slow controller"})
    void nodesStayWithinTheirLimits(String name) {
        run(name);
    }

    private static void run(String name) {
        OverloadTrial.run(CASES.stream().filter(each -> each.toString().equals(name)).findFirst().orElseThrow());
    }
}
