package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.SimulatedCluster;
import dev.seedlog.sim.driver.TopicSpec;
import dev.seedlog.sim.driver.WireClient;
import dev.seedlog.sim.workload.hostile.OversizedValues;
import dev.seedlog.sim.workload.hostile.RequestGenerator;
import dev.seedlog.sim.workload.hostile.ValidValues;
import dev.seedlog.specs.broker.RetainedMemory;
import dev.seedlog.wire.Api;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets copies of a request wait on a cluster with much stored state, and compares the memory that they keep reachable
 * with the memory that they are charged. The baseline is the memory after the wait, so that the state which the
 * requests have stored does not count. For a deletion, the memory before the wait is the baseline instead.
 */
final class WaitingTrial {

    private static final int REQUESTS = 20;
    private static final long ALLOWANCE_BYTES = 512 << 10;
    private static final int STORED_ENTRIES = 2_000;
    private static final int WIDE_PARTITIONS = 500;
    private static final int DRY_RUN_TOPICS = 300;
    private static final short LAST_JOIN_VERSION_WITHOUT_MEMBER_ID = 3;
    private static final String WIDE_TOPIC = "admin-wide";
    /** Consecutive names cover all partitions of an internal topic. */
    private static final int COORDINATOR_PARTITIONS = 4;
    private static final Duration SETTLING_TIME = Duration.ofMillis(100);
    private static final Duration STALL_TIME = Duration.ofMillis(500);

    private final Wait wait;
    private final TenantCluster cluster = new TenantCluster();
    private final SimulatedCluster driver = cluster.driver;
    private final Tenant admin = cluster.admin;
    private final Set<Api> waitedApis = EnumSet.noneOf(Api.class);

    /** What the requests wait for. In every trial, long polls also wait for a timer, and JoinGroup for a member. */
    enum Wait {
        /** The follower pauses, and every coordinator has an uncommitted write. */
        FOLLOWER(Api.PRODUCE, Api.LIST_GROUPS, Api.LIST_TRANSACTIONS, Api.OFFSET_FETCH, Api.JOIN_GROUP, Api.FETCH),
        CONTROLLER(Api.CREATE_TOPICS, Api.DELETE_ACLS),
        /** The controller decides, but cannot flush an earlier write. */
        METADATA_COMMIT(Api.CREATE_TOPICS, Api.DELETE_ACLS),
        /** One shard stalls, so the responses of the other shards wait. */
        SHARD(Api.LIST_GROUPS, Api.DESCRIBE_LOG_DIRS),
        /** An earlier request on the same connection is a long poll. */
        EARLIER_RESPONSE(Api.METADATA, Api.LIST_GROUPS);

        /** Some APIs that must wait, or the trial would prove nothing. */
        final List<Api> expectedApis;

        Wait(Api... expectedApis) {
            this.expectedApis = List.of(expectedApis);
        }
    }

    /** The reachable memory and the charged memory of all nodes. */
    private record Usage(long heapBytes, long directBytes, long chargedBytes) {
    }

    WaitingTrial(Wait wait) {
        this.wait = wait;
        driver.oracle().rate().allow(10_000_000);
        driver.createTopic(TopicSpec.named(WIDE_TOPIC).partitions(WIDE_PARTITIONS).replicas(2));
        driver.runFor(Duration.ofSeconds(1));
        for (int i = 0; i < STORED_ENTRIES; i++) {
            ValidValues values = admin.values(admin.newName());
            store(Api.OFFSET_COMMIT, values);
            store(Api.INIT_PRODUCER_ID, values);
        }
    }

    private void store(Api api, RequestGenerator.Values values) {
        assertEquals(Set.of(), Tenant.errorsIn(admin.call(api, values)), api.apiName());
    }

    Set<Api> apis() {
        return admin.apis();
    }

    /** The APIs whose requests were still waiting when the memory was measured. */
    Set<Api> waitedApis() {
        return waitedApis;
    }

    /** Describes the memory that was not charged, or returns null if it is within the limit. */
    String run(Api api) {
        short version = api == Api.JOIN_GROUP ? LAST_JOIN_VERSION_WITHOUT_MEMBER_ID : admin.versionOf(api);
        byte[] frame = WireClient.frame(api, version, 1, RequestGenerator.generate(api, version, prepare(api)));
        List<WireClient> writers = connect(wait == Wait.FOLLOWER ? 3 * COORDINATOR_PARTITIONS : 1);
        List<WireClient> clients = connect(REQUESTS);
        Runnable endWait = beginWait(writers, clients);
        Usage beforeDeletion = api.apiName().startsWith("Delete") ? measure() : null;
        clients.forEach(client -> client.sendRaw(frame));
        driver.runFor(SETTLING_TIME);
        boolean isWaiting = clients.stream().filter(client -> !client.hasResponse() && !client.isClosed())
                .count() > REQUESTS / 2;
        Usage waiting = isWaiting ? measure() : null;
        endWait.run();
        driver.runFor(STALL_TIME.multipliedBy(2));
        Stream.concat(writers.stream(), clients.stream()).forEach(WireClient::close);
        driver.runFor(SETTLING_TIME);
        if (waiting == null) {
            return null;
        }
        waitedApis.add(api);
        Usage idle = beforeDeletion == null ? measure() : beforeDeletion;
        // The buffer pools grow when the responses are sent, which must not hide growth on the heap.
        long reachableBytes = waiting.heapBytes - idle.heapBytes + Math.max(0, waiting.directBytes - idle.directBytes);
        long chargeBytes = Math.max(0, waiting.chargedBytes - idle.chargedBytes);
        return reachableBytes <= 2 * chargeBytes + ALLOWANCE_BYTES ? null
                : api.apiName() + ": " + (reachableBytes >> 10) + " KiB reachable, " + (chargeBytes >> 10)
                        + " KiB charged";
    }

    /** Stores the state that the request refers to, and returns values that ask for as much of it as possible. */
    private RequestGenerator.Values prepare(Api api) {
        String name = admin.newName();
        ValidValues values = api == Api.PRODUCE ? admin.values(name) : admin.values(name, WIDE_TOPIC);
        RequestGenerator.Values wide = new OversizedValues(values, null, 0, name, WIDE_PARTITIONS);
        ValidValues.stepsBefore(api).stream().filter(step -> admin.apis().contains(step.api()))
                .forEach(step -> values.learn(admin.call(step.api(), step.version(), wide)));
        values.put(null, "Metadata.topics", "OffsetFetchRequestGroup.topics", "DescribeLogDirs.topics",
                "DescribeShareGroupOffsetsRequestGroup.topics");
        values.put(List.of(), "statesFilter", "typesFilter", "stateFilters", "producerIdFilters");
        values.put(".*|" + "a{1000}".repeat(7), "transactionalIdPattern");
        if (api == Api.DESCRIBE_ACLS || api == Api.DELETE_ACLS) {
            storeAcls(values);
        }
        values.put("", "JoinGroup.memberId");
        return switch (api) {
            case CREATE_TOPICS -> dryRunOfManyTopics(values, name);
            case FETCH, SHARE_FETCH -> new OversizedValues(longPoll(values), null, 0, name, WIDE_PARTITIONS);
            default -> values;
        };
    }

    private static ValidValues longPoll(ValidValues values) {
        values.put((int) STALL_TIME.toMillis(), "Fetch.maxWaitMs", "ShareFetch.maxWaitMs");
        values.put(Integer.MAX_VALUE, "minBytes");
        values.put(-1, "Fetch.sessionEpoch");
        return values;
    }

    /** The result lists the entire configuration of each topic. */
    private static RequestGenerator.Values dryRunOfManyTopics(ValidValues values, String name) {
        values.put(true, "validateOnly");
        values.put(0, "CreatableTopic.configs");
        RequestGenerator.Field topics = OversizedValues.fieldsOf(Api.CREATE_TOPICS).stream()
                .filter(field -> field.name().equals("topics")).findFirst().orElseThrow();
        return new OversizedValues(values, topics, DRY_RUN_TOPICS, name, 1);
    }

    /** Stores many ACLs for one principal, and changes the filter to match them. */
    private void storeAcls(ValidValues values) {
        for (int i = 0; i < STORED_ENTRIES; i++) {
            values.put(admin.newName(), "AclCreation.resourceName");
            store(Api.CREATE_ACLS, values);
        }
        values.put(null, "resourceNameFilter");
    }

    private List<WireClient> connect(int count) {
        List<WireClient> clients = Stream.generate(() -> cluster.connect(admin.user())).limit(count).toList();
        driver.runFor(SETTLING_TIME);
        return clients;
    }

    /** Returns the action that ends the wait. */
    private Runnable beginWait(List<WireClient> writers, List<WireClient> clients) {
        Runnable endWait = switch (wait) {
            case FOLLOWER -> {
                driver.node(3).pause();
                writeToAllCoordinators(writers);
                yield driver.node(3)::resume;
            }
            case CONTROLLER -> driver.node(1).pause()::resume;
            case METADATA_COMMIT -> {
                driver.node(1).stickDisk();
                send(writers.get(0), Api.CREATE_ACLS, admin.values(admin.newName()));
                yield driver.node(1)::unstickDisk;
            }
            case SHARD -> {
                cluster.leader().machine().slowDown(1, STALL_TIME.toNanos());
                cluster.leader().machine().wake();
                driver.runFor(Duration.ofMillis(1));
                cluster.leader().machine().slowDown(1, 0);
                yield () -> {};
            }
            case EARLIER_RESPONSE -> {
                ValidValues values = longPoll(admin.values(admin.user()));
                clients.forEach(client -> send(client, Api.FETCH, values));
                yield () -> {};
            }
        };
        driver.runFor(SETTLING_TIME);
        return endWait;
    }

    private void writeToAllCoordinators(List<WireClient> writers) {
        List<Api> apis = List.of(Api.OFFSET_COMMIT, Api.INIT_PRODUCER_ID, Api.INITIALIZE_SHARE_GROUP_STATE);
        String prefix = admin.newName() + "-";
        for (int i = 0; i < writers.size(); i++) {
            send(writers.get(i), apis.get(i / COORDINATOR_PARTITIONS),
                    admin.values(prefix + i % COORDINATOR_PARTITIONS));
        }
    }

    private void send(WireClient client, Api api, ValidValues values) {
        client.send(api, admin.versionOf(api), RequestGenerator.generate(api, admin.versionOf(api), values));
    }

    private Usage measure() {
        RetainedMemory memory = new RetainedMemory(driver);
        long chargedBytes = driver.nodes().stream()
                .mapToLong(node -> (long) node.metric("kafka.network:type=SocketServer,name=MemoryPoolUsed")).sum();
        return new Usage(memory.bytes() - memory.directBytes(), memory.directBytes(), chargedBytes);
    }
}
