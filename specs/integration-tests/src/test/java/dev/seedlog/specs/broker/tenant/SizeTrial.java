package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.logging.LogOutput;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.specs.broker.tenant.ResourceUsage.Peak;
import dev.seedlog.specs.broker.tenant.ResourceUsage.Resource;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ListGroupsResponse;
import dev.seedlog.wire.message.ListTransactionsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Fills a new cluster with copies of one {@link SizedInput}, and then runs everything that reads stored state. A second
 * tenant must be able to work both before and after a failover.
 */
final class SizeTrial {

    /** Long enough for compaction, uploads, local retention, dead-letter copies and a metadata snapshot. */
    private static final Duration BACKGROUND_WORK = Duration.ofSeconds(3);
    private static final int ROUND_FACTOR = 4;
    /** If memory grows by less than this, the input is not stored, or older copies are being evicted. */
    private static final int MIN_GROWTH_BYTES_PER_COPY = 4_096;
    private static final int DESCRIBED_IDS = 50;

    private final SizedInput input;
    private final TenantCluster cluster = new TenantCluster();
    private final ResourceUsage usage = new ResourceUsage(cluster.driver);
    private Long acceptedSize;
    private int copies;

    /** @param acceptedSize the most extreme size that the cluster accepted, or null if it rejected all sizes */
    record Result(Long acceptedSize, int copies, Map<Resource, Peak> peaks) {

        /** Describes each of the given resources that exceeded its limit. */
        List<String> violations(Set<Resource> checked) {
            return checked.stream().filter(resource -> peaks.get(resource).value() > resource.limit)
                    .map(resource -> peaks.get(resource).value() + " " + resource.title + " during "
                            + peaks.get(resource).phase() + " (limit " + resource.limit + ")")
                    .toList();
        }
    }

    private SizeTrial(SizedInput input) {
        this.input = input;
    }

    /** @throws AssertionError if a node fails, a replica does not catch up, or the second tenant cannot work */
    static Result run(SizedInput input) {
        SizeTrial trial = new SizeTrial(input);
        LogOutput.onThisThread(trial.usage);
        try {
            trial.runPhases();
        } finally {
            LogOutput.onThisThread(null);
        }
        return new Result(trial.acceptedSize, trial.copies, trial.usage.peaks());
    }

    private void runPhases() {
        usage.beginPhase("the requests");
        fill();
        readEverything("");
        usage.beginPhase("failover and restart");
        cluster.failOverAndRestart();
        readEverything(" after the failover");
    }

    /** When a budget rejects another large copy, smaller copies fill the remaining capacity. */
    private void fill() {
        for (long size : input.sizes()) {
            if (copies < input.maxCopies() && store(size) && repeatWhileMemoryGrows(() -> store(size))) {
                return;
            }
        }
        if (acceptedSize == null) {
            // Rejected input can still end up in caches, metrics and logs.
            repeatWhileMemoryGrows(() -> !store(input.sizes().get(0)));
        }
    }

    private boolean store(long size) {
        if (!input.store(cluster.abuser, size, copies)) {
            return false;
        }
        acceptedSize = acceptedSize == null ? size : acceptedSize;
        copies++;
        return true;
    }

    /** Repeats a step in rounds of increasing length. Returns false as soon as the step does. */
    private boolean repeatWhileMemoryGrows(BooleanSupplier step) {
        long bytesBefore = 0;
        int remaining = input.maxCopies() - copies;
        for (int round = ROUND_FACTOR; remaining > 0; round *= ROUND_FACTOR) {
            for (int i = 0; i < round && remaining > 0; i++, remaining--) {
                if (!step.getAsBoolean()) {
                    return false;
                }
            }
            long bytes = usage.measureRetainedBytes();
            if (bytes - bytesBefore < (long) round * MIN_GROWTH_BYTES_PER_COPY) {
                break;
            }
            bytesBefore = bytes;
        }
        return true;
    }

    private void readEverything(String when) {
        usage.beginPhase("background work" + when);
        // The first scrape makes the coordinators look up the end offsets for the lag metrics.
        usage.scrapeMetrics();
        cluster.driver.runFor(BACKGROUND_WORK);
        usage.beginPhase("reads" + when);
        cluster.abuser.readCreatedTopics();
        describeEverything(when);
        usage.scrapeMetrics();
        usage.measureRetainedBytes();
        checkNeighbor(when);
    }

    /** The administrator must be able to list the groups and transactional ids, in order to find the abusive tenant. */
    private void describeEverything(String when) {
        Tenant admin = cluster.admin;
        ValidValues values = cluster.abuser.values(cluster.abuser.newName());
        values.put(null, "Metadata.topics", "DescribeLogDirs.topics", "OffsetFetch.topics", "owners", "cursor",
                "DescribeShareGroupOffsets.topics");
        values.put(0, "DescribeTopicPartitions.topics");
        require(admin, Api.METADATA, values, when);
        List<String> groups = ((ListGroupsResponse) require(admin, Api.LIST_GROUPS, values, when)).groups().stream()
                .map(ListGroupsResponse.ListedGroup::groupId).filter(id -> id.startsWith(cluster.abuser.user()))
                .limit(DESCRIBED_IDS).toList();
        values.put(groups, "DescribeGroups.groups", "groupIds");
        groups.stream().findFirst().ifPresent(group -> values.put(group, "groupId"));
        values.put(((ListTransactionsResponse) require(admin, Api.LIST_TRANSACTIONS, values, when)).transactionStates()
                .stream().map(ListTransactionsResponse.TransactionState::transactionalId).limit(DESCRIBED_IDS).toList(),
                "transactionalIds");
        admin.apis().stream().filter(Tenant::isQuery).forEach(api -> admin.call(api, values));
    }

    /** The second tenant produces, fetches, and starts a transaction and a group of each type. */
    private void checkNeighbor(String when) {
        Tenant neighbor = cluster.neighbor;
        for (Api api : List.of(Api.PRODUCE, Api.FETCH, Api.OFFSET_COMMIT, Api.SYNC_GROUP, Api.CONSUMER_GROUP_HEARTBEAT,
                Api.STREAMS_GROUP_HEARTBEAT, Api.END_TXN)) {
            ValidValues values = neighbor.values(neighbor.newName());
            ValidValues.stepsBefore(api)
                    .forEach(step -> values.learn(neighbor.call(step.api(), step.version(), values)));
            require(neighbor, api, values, when);
        }
        assertTrue(neighbor.rejectRecords(neighbor.newName(), neighbor.user(), 1),
                "the second tenant's share group received no records" + when);
    }

    private static WireMessage require(Tenant tenant, Api api, ValidValues values, String when) {
        WireMessage response = tenant.call(api, values);
        assertEquals(Set.of(), Tenant.errorsIn(response), api.apiName() + " failed for " + tenant.user() + when);
        return response;
    }
}
