package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.coordinator.CoordinatorRuntime;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeGroupsRequest;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One user's reads wait for a paused follower, on the coordinator partition of another user's group. */
class CommitQueueLimitTest {

    private static final int PARTITIONS = 4;
    private static final int GROUPS = 11_000;
    /** The last version that reports no error for a missing group. */
    private static final short DESCRIBE_VERSION = 5;

    private final TenantCluster cluster = new TenantCluster();

    @Test
    void aLargeRequestIsServedCompletely() {
        assertEquals(Set.of(), describeWhileTheNeighborCommits(1));
    }

    @Test
    void aFloodGetsRetriableErrorsAndTheNeighborIsServed() {
        assertEquals(Set.of(ErrorCode.COORDINATOR_NOT_AVAILABLE), describeWhileTheNeighborCommits(3));
    }

    /** Returns the errors of the DescribeGroups requests. The commits before and after those requests must succeed. */
    private Set<ErrorCode> describeWhileTheNeighborCommits(int requests) {
        List<String> groups = IntStream.iterate(0, i -> i + 1).mapToObj(i -> "mallory-" + i)
                .filter(group -> partitionOf(group) == partitionOf("alice")).limit(GROUPS).toList();
        List<WireClient> readers = Stream.generate(() -> cluster.connect("mallory")).limit(requests).toList();
        WireClient neighbor = cluster.connect("alice");
        short version = cluster.neighbor.versionOf(Api.OFFSET_COMMIT);
        var commit = RequestGenerator.generate(Api.OFFSET_COMMIT, version, cluster.neighbor.values("alice"));
        cluster.driver.node(3).pause();

        neighbor.send(Api.OFFSET_COMMIT, version, commit);
        cluster.driver.runFor(Duration.ofMillis(100));
        readers.forEach(reader -> reader.send(Api.DESCRIBE_GROUPS, DESCRIBE_VERSION,
                DescribeGroupsRequest.builder().groups(groups).build()));
        cluster.driver.runFor(Duration.ofMillis(500));
        neighbor.send(Api.OFFSET_COMMIT, version, commit);
        cluster.driver.runFor(Duration.ofMillis(100));
        cluster.driver.node(3).resume();

        for (int i = 0; i < 2; i++) {
            assertEquals(Set.of(),
                    Tenant.errorsIn(neighbor.receive(Api.OFFSET_COMMIT, version, Api.OFFSET_COMMIT::readResponse)));
        }
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        readers.forEach(reader -> errors.addAll(Tenant
                .errorsIn(reader.receive(Api.DESCRIBE_GROUPS, DESCRIBE_VERSION, Api.DESCRIBE_GROUPS::readResponse))));
        return errors;
    }

    private static int partitionOf(String group) {
        return CoordinatorRuntime.partitionFor(group, PARTITIONS);
    }
}
